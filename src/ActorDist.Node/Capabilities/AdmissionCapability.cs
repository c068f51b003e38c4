using ActorDist.Node.Gates;
using Akka.Configuration;

namespace ActorDist.Node.Capabilities;

/// <summary>Rejects the client operations that the node cannot finish in time.</summary>
internal sealed class AdmissionCapability(Config config) : Capability
{
    private readonly AdmissionSettings _settings = AdmissionSettings.From(config);

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddSingleton(_settings).AddSingleton<AdmissionControl>();
}
