using ActorDist.Cluster.Registers;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>
/// The quorum store learns of replica set and reachability changes slightly after the registers, and rejects requests until then. The
/// readiness check waits out this lag. Otherwise a node would drop out of service whenever a peer returns.
/// </summary>
internal static class StoreLag
{
    private const int Looks = 15;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    /// <summary>Waits briefly, then returns an error if a store still does not know its replicas, or else null.</summary>
    /// <param name="census">Counts the replicas of each store. The registers must come first.</param>
    public static async Task<string?> FaultAsync(IReplicaCensus census)
    {
        var stores = census.Count();
        for (var look = 0; look < Looks && IsOneBehind(stores); look++)
        {
            await Task.Delay(Interval);
            stores = census.Count();
        }

        return stores.FirstOrDefault(store => store.Replicas == 0) is { } late
            ? $"This node does not know the replica set of the {late.Store} yet."
            : null;
    }

    private static bool IsOneBehind(IReadOnlyList<ReplicaCount> stores) => stores.Any(store => store.Replicas == 0 || store.Missing.Count > stores[0].Missing.Count);
}
