using Akka.Configuration;

namespace ActorDist.Node.Capabilities;

/// <summary>All that a node can do: a new capability is a line here.</summary>
internal static class NodeCapabilities
{
    /// <summary>Makes them, each after those whose parts it needs.</summary>
    /// <param name="config">The node's settings.</param>
    /// <exception cref="ConfigurationException">A setting is wrong; the message names it.</exception>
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
        new PlaygroundCapability(),
        new DistributedDataCapability(config),
    ];
}
