using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>A register on this node's disk, without its content.</summary>
/// <param name="Key">Which register.</param>
/// <param name="Tombstone">Where the state accepted last is the mark of a deleted register.</param>
/// <param name="Keyed">Of a tombstone: the operations that clients named and that have no receipt yet.</param>
internal readonly record struct StoredKey(RegisterKey Key, Tombstone? Tombstone, IReadOnlyList<OperationRecord> Keyed)
{
    /// <summary>Transactions whose locks or markers keep a register without content from being collected.</summary>
    public IReadOnlyList<OpId> Holders { get; init; } = [];

    public static IEnumerable<TransactionLock> HoldersOf(RegisterState state) => state is { Exists: false, Locks: { } locks }
        ? locks.Open.Concat(locks.Writer is { } writer ? [writer] : locks.Readers)
        : [];

    public static StoredKey From(RegisterKey key, RegisterState state) =>
        new(key, Core.Consensus.Tombstone.OfUnused(key, state), state.IsTombstone ? [.. state.Keyed] : [])
        {
            Holders = [.. HoldersOf(state).Select(holder => holder.Transaction)],
        };
}
