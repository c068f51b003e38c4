using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>A register on this node's disk, without its content.</summary>
/// <param name="Key">Which register.</param>
/// <param name="Tombstone">Where the state accepted last is the mark of a deleted register.</param>
/// <param name="Keyed">Of a tombstone: the operations that clients named and that have no receipt yet.</param>
internal readonly record struct StoredKey(RegisterKey Key, Tombstone? Tombstone, IReadOnlyList<OperationRecord> Keyed)
{
    public static StoredKey From(RegisterKey key, RegisterState state) =>
        new(key, Core.Consensus.Tombstone.Of(key, state), state.IsTombstone ? [.. state.Keyed] : []);
}
