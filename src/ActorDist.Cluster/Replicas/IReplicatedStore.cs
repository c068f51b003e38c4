using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// A store that shares the registers' replica set. A replica set change completes only after every such store has transferred its data to
/// the new replicas.
/// </summary>
internal interface IReplicatedStore
{
    /// <summary>The display name.</summary>
    string Name { get; }

    /// <summary>The fewest disks that hold an acknowledged write, in a replica set of this size. By default, a majority.</summary>
    int FewestCopies(int replicas) => (replicas / 2) + 1;

    /// <summary>How many replicas of such a set may miss a handover, while the others still get enough copies of every write.</summary>
    int SpareCopies(int replicas) => replicas - FewestCopies(replicas);

    /// <summary>Starts a handover round if necessary, and returns the store's progress on this node.</summary>
    /// <param name="joint">The joint configuration of the change.</param>
    /// <param name="round">The round, or 0 before the first.</param>
    Task<StoreReport> HandOverAsync(Configuration joint, long round);
}
