using System.Globalization;
using ActorDist.Management.AkkaBindings;
using Akka.Actor;

namespace ActorDist.Cluster.Sharding;

/// <summary>Keeps all shards of an entity type running. By itself, Cluster.Sharding starts a shard only when it gets a message.</summary>
public static class EagerShards
{
    /// <summary>
    /// Allocates every shard once the cluster has formed, and again after a member is removed. No entity is started.
    /// After a removal, it also stops a shard on this node that the coordinator has allocated to another one.
    /// Call it once per type on every node, after starting the region. The region must not be restricted to a role.
    /// </summary>
    /// <param name="system">The node's actor system.</param>
    /// <param name="typeName">The entity type.</param>
    /// <param name="count">The number of shards. Their IDs are 0 to count - 1, as with <c>HashCodeMessageExtractor</c>.</param>
    public static void KeepShardsAllocated(this ActorSystem system, string typeName, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        string[] shards = [.. Enumerable.Range(0, count).Select(shard => shard.ToString(CultureInfo.InvariantCulture))];
        system.ActorOf(ShardAllocator.Props(typeName, shards), $"shard-allocator-{Uri.EscapeDataString(typeName)}");
        system.ActorOf(StrayShardStopper.Props(typeName), $"stray-shard-stopper-{Uri.EscapeDataString(typeName)}");
        LocalRegions.Of(system).ShardIds[typeName] = shards;
    }
}
