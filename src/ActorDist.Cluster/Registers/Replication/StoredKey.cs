using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>A stored register without its content.</summary>
/// <param name="Key">The register.</param>
/// <param name="Tombstone">Set if the last accepted state is a tombstone.</param>
/// <param name="Keyed">A tombstone's idempotency records that have no receipt yet.</param>
internal readonly record struct StoredKey(RegisterKey Key, Tombstone? Tombstone, IReadOnlyList<OperationRecord> Keyed)
{
    /// <summary>Transactions whose locks or markers keep a register without content from being collected.</summary>
    public IReadOnlyList<OpId> Holders { get; init; } = [];

    public static IEnumerable<TransactionLock> HoldersOf(RegisterState state) => state is { Exists: false, Locks: { } locks }
        ? locks.Open.Concat(locks.Writer is { } writer ? [writer] : locks.Readers)
        : [];

    public static StoredKey From(RegisterKey key, RegisterState state) =>
        new(key, ActorDist.Core.Consensus.Collection.Tombstone.OfUnused(key, state), state.IsTombstone ? [.. state.Keyed] : [])
        {
            Holders = [.. HoldersOf(state).Select(holder => holder.Transaction)],
        };
}
