using ActorDist.Node.Capabilities.Autoscale;
using ActorDist.Node.Capabilities.Backups;
using ActorDist.Node.Capabilities.Cluster;
using ActorDist.Node.Capabilities.Crdts;
using ActorDist.Node.Capabilities.DistributedData;
using ActorDist.Node.Capabilities.Events;
using ActorDist.Node.Capabilities.Faults;
using ActorDist.Node.Capabilities.Names;
using ActorDist.Node.Capabilities.Overview;
using ActorDist.Node.Capabilities.Playgrounds;
using ActorDist.Node.Capabilities.Quorum;
using ActorDist.Node.Capabilities.Recipes;
using ActorDist.Node.Capabilities.Registers;
using ActorDist.Node.Capabilities.Transactions;
using ActorDist.Node.Capabilities.Watch;
using Akka.Configuration;

namespace ActorDist.Node.Capabilities;

/// <summary>The built-in capabilities. Register new ones here.</summary>
internal static class NodeCapabilities
{
    /// <summary>Creates the capabilities in dependency order.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public static IReadOnlyList<Capability> Of(Config config) =>
    [
        new FaultCapability(config),
        new AdmissionCapability(config),
        new ClusterCapability(config),
        new RegisterCapability(config),
        new TransactionCapability(),
        new EventCapability(config),
        new OverviewCapability(),
        new QuorumCapability(config),
        new CrdtCapability(config),
        new RecipeCapability(config),
        new AutoscaleCapability(config),
        new BackupCapability(),
        new NameCapability(),
        new WatchCapability(),
        new PlaygroundCapability(),
        new DistributedDataCapability(config),
    ];
}
