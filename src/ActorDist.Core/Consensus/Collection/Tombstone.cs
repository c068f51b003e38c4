using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus;

/// <summary>The mark of a deleted register as somebody saw it. It is another once the register was changed, or has answered an operation that it remembers.</summary>
/// <param name="Key">Which register.</param>
/// <param name="Version">Its version.</param>
/// <param name="Last">The operation that it remembered last.</param>
public readonly record struct Tombstone(RegisterKey Key, long Version, OpId Last)
{
    /// <summary>That of a state; null where the state is none.</summary>
    public static Tombstone? Of(RegisterKey key, RegisterState state) =>
        state.IsTombstone ? new Tombstone(key, state.Version, state.Operations.Span is [.., var last] ? last.Id : OpId.None) : null;

    /// <summary>
    /// Like <see cref="Of"/>, but also for a register that was never written. A rejected change leaves a promise on disk for it.
    /// </summary>
    public static Tombstone? OfUnused(RegisterKey key, RegisterState state) =>
        Of(key, state) ?? (state.Exists || state.Locks is { IsInUse: true } ? null : new Tombstone(key, 0, OpId.None));
}
