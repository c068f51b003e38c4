using Akka.Cluster;

namespace ActorDist.Cluster.Crdts.Merging;

/// <summary>
/// Pruning adds a removed node's total to that of a running node, and the replicator offers no way to decline. If the sum would exceed 64
/// bits, the total moves to a made-up incarnation instead. That keeps the value exact, and the number of entries the same.
/// </summary>
internal static class PruningHeir
{
    /// <summary>An incarnation at the removed node's address that has no entry.</summary>
    public static UniqueAddress Unused(UniqueAddress removed, IReadOnlySet<UniqueAddress> used)
    {
        var heir = removed;
        do
            heir = new UniqueAddress(heir.Address, unchecked(heir.Uid + 1));
        while (used.Contains(heir));
        return heir;
    }
}
