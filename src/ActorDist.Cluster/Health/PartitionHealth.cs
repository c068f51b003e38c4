using ActorDist.Cluster.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Explains a partial partition before it stops a node. All nodes may still answer then, so the replica count hides it.</summary>
internal static class PartitionHealth
{
    public const string Name = "partition";

    public static IEnumerable<HealthFinding> Check(ActorSystem system) =>
        ReplicaMembership.Get(system).ResolvesPartitions
        && SeenPartition.Of(Akka.Cluster.Cluster.Get(system)) is { HasConfirmedLinks: true } seen
            ? [new(Name, HealthStatus.Warning, seen.Describe(),
                "Repair the network, or the nodes outside a majority will stop their shards.")]
            : [];
}
