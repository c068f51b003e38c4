using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts;

/// <summary>
/// An immutable state-based CRDT, whose states form a join semilattice (Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of
/// Convergent and Commutative Replicated Data Types", 2011). Each update returns a delta, a small state of the same type, which
/// <c>state.Merge(delta)</c> applies (Almeida, Shoker and Baquero, "Delta State Replicated Data Types", 2018). Replicas that merge the same
/// deltas converge, regardless of order and duplicates.
/// </summary>
/// <typeparam name="TSelf">The implementing type.</typeparam>
/// <remarks>
/// Updates are attributed to an <see cref="Origin"/>. A replica whose state is not durable must use a new origin epoch at every start,
/// because it may have lost its counters.
/// </remarks>
public interface ICrdt<TSelf>
    where TSelf : ICrdt<TSelf>
{
    /// <summary>The type's tag in the binary encoding.</summary>
    static abstract CrdtKind Kind { get; }

    /// <summary>The initial state.</summary>
    static abstract TSelf Empty { get; }

    /// <summary>The least upper bound of two states. Commutative, associative and idempotent.</summary>
    TSelf Merge(TSelf other);

    /// <summary>A cheap inequality test. True means that the states differ, and false is inconclusive.</summary>
    bool DiffersAtSight(TSelf other) => false;

    /// <summary>
    /// Removes a retired origin, so that the state does not grow with every origin ever used. One replica reassigns the origin's updates.
    /// The others drop them and receive the reassigned ones by merging. Prune only after every replica has all of the origin's updates.
    /// Types that do not track origins return the state unchanged.
    /// </summary>
    /// <param name="removed">An origin that will make no more updates.</param>
    /// <param name="collapseInto">The origin that takes over its updates, or null to drop them.</param>
    TSelf Prune(Origin removed, Origin? collapseInto) => (TSelf)this;

    /// <summary>Writes its binary form.</summary>
    void Write(CrdtWriter writer);

    /// <summary>Reads its binary form.</summary>
    /// <exception cref="FormatException">The data is malformed.</exception>
    static abstract TSelf Read(ref CrdtReader reader);
}
