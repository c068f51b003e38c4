using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// A store that shares the registers' replica set. A replica set change completes only after every such store has transferred its data to
/// the new replicas.
/// </summary>
internal interface IReplicatedStore
{
    /// <summary>The display name.</summary>
    string Name { get; }

    /// <summary>The fewest replicas that the store places an item on. By default, every replica has every item.</summary>
    int FewestCopies => Configuration.MaxMembers;

    /// <summary>Starts a handover round if necessary, and returns the store's progress on this node.</summary>
    /// <param name="joint">The joint configuration of the change.</param>
    /// <param name="round">The round, or 0 before the first.</param>
    Task<StoreReport> HandOverAsync(Configuration joint, long round);
}
