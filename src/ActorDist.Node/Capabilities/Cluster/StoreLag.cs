using ActorDist.Cluster.Registers;

namespace ActorDist.Node.Http;

/// <summary>
/// The quorum store learns of the replicas, and of who answers, a moment after the registers, and refuses requests meanwhile. That moment is waited for: to be
/// not ready in it would take a node out of service whenever another comes back.
/// </summary>
public static class StoreLag
{
    private const int Looks = 15;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    /// <summary>Which store does not know its replicas after that moment; null where all do.</summary>
    /// <param name="census">Counts the registers first.</param>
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
