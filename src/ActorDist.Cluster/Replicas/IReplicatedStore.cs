using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// Another store whose data lives on the registers' replicas, as this node sees it. A change of the replicas is over only when each such
/// store, at each node, has brought what the old replicas kept to the new ones.
/// </summary>
internal interface IReplicatedStore
{
    /// <summary>What people call it.</summary>
    string Name { get; }

    /// <summary>The fewest replicas that the store places an item on. By default, every replica has every item.</summary>
    int FewestCopies => Configuration.MaxMembers;

    /// <summary>Begins a round of handing over, unless it was begun already, and tells how the store stands here.</summary>
    /// <param name="joint">The configuration that is to be left.</param>
    /// <param name="round">The round; 0 for none yet.</param>
    Task<StoreReport> HandOverAsync(Configuration joint, long round);
}
