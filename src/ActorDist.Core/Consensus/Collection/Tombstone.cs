using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus.Collection;

/// <summary>Identifies an observed tombstone. It no longer matches once the register changes or records another operation.</summary>
/// <param name="Key">The register.</param>
/// <param name="Version">Its version.</param>
/// <param name="Last">The last operation that the register recorded.</param>
internal readonly record struct Tombstone(RegisterKey Key, long Version, OpId Last)
{
    /// <summary>The horizon of its acknowledged keys, which must be stored before it is collected. 0 if it has none.</summary>
    internal long CallHorizon { get; init; }

    /// <summary>Returns the state's tombstone, or null if the state is not a tombstone.</summary>
    public static Tombstone? Of(RegisterKey key, RegisterState state)
    {
        if (!state.IsTombstone)
            return null;
        var lastOperation = state.Operations.Span is [.., var last] ? last.Id : OpId.None;
        return new Tombstone(key, state.Version, lastOperation) { CallHorizon = state.Calls?.Newest ?? 0 };
    }

    /// <summary>
    /// Like <see cref="Of"/>, but also for a register that was never written. A rejected change leaves a promise on disk for it.
    /// </summary>
    public static Tombstone? OfUnused(RegisterKey key, RegisterState state) =>
        Of(key, state) ?? (state.Exists || state.Locks is { IsInUse: true } ? null : new Tombstone(key, 0, OpId.None));
}
