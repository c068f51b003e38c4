using ActorDist.Node.Gates;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Node.Capabilities;

/// <summary>Rejects the client operations that the node cannot finish in time.</summary>
internal sealed class AdmissionCapability(Config config) : Capability
{
    private readonly AdmissionSettings _settings = AdmissionSettings.From(config);

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddSingleton(provider =>
    {
        var cluster = Akka.Cluster.Cluster.Get(provider.GetRequiredService<ActorSystem>());
        return new AdmissionControl(_settings, provider.GetRequiredService<TimeProvider>(), () => !cluster.State.Unreachable.IsEmpty);
    });
}
