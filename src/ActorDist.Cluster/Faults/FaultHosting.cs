using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Remoting;
using ActorDist.Cluster.Tls;
using ActorDist.Faults;
using ActorDist.Faults.Transport;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorDist.Cluster.Faults;

/// <summary>Adds fault injection to a node.</summary>
public static class FaultHosting
{
    /// <summary>
    /// Registers the fault client and <see cref="ILinkFaults"/>. If faults are disabled, the client rejects all requests.
    /// </summary>
    /// <remarks>
    /// Requires a <see cref="NodeDirectory"/>, a <see cref="NodeClock"/> and, if faults are enabled, an <see cref="IFaultPeers"/>.
    /// </remarks>
    public static IServiceCollection AddFaults(this IServiceCollection services, string name, FaultSettings settings)
    {
        if (!settings.Enabled)
        {
            return services
                .AddSingleton<ILinkFaults>(NoLinkFaults.Instance)
                .AddSingleton<IFaults>(DisabledFaults.Instance);
        }

        services.AddSingleton(provider => new NodeFaults(name, provider.GetRequiredService<NodeDirectory>(), settings));
        services.AddSingleton<ILinkFaults>(provider => provider.GetRequiredService<NodeFaults>());
        services.TryAddSingleton<FaultMemory>();
        services.AddSingleton<OwnProcess>();
        services.AddSingleton<FaultSwitch>();
        services.AddSingleton<IFaults, FaultClient>();
        return services;
    }

    /// <summary>Installs the fault-injecting transport in Akka.Remote.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="faults">The link rules, or null if faults are disabled.</param>
    public static AkkaConfigurationBuilder AddFaults(this AkkaConfigurationBuilder builder, NodeFaults? faults) => faults is null
        ? builder
        : FaultTransport.Install(builder, new FaultSetup(faults)
        {
            Below = (system, config) => system.Settings.Setup.Get<TlsSetup>().HasValue
                ? new TlsTransport(system, config)
                : new PlainTransport(system, config),
        });
}
