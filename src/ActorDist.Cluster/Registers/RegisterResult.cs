using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Cluster.Registers;

/// <summary>The result of a register operation.</summary>
/// <param name="Outcome">Whether the operation was executed.</param>
/// <param name="Status">If done, whether it was applied or which condition failed.</param>
/// <param name="Version">If done, the version after the operation, or the one that failed its condition. Null if no replica has the
/// register.</param>
/// <param name="Value">The value, for a read that found one.</param>
/// <param name="Number">The sum after an increment, or the length in bytes after an append.</param>
/// <param name="Error">If failed or unknown, a readable reason.</param>
public sealed record RegisterResult(
    OutcomeKind Outcome, RegisterStatus Status, long? Version, ReadOnlyMemory<byte> Value, long Number, string? Error)
{
    /// <summary>
    /// For a stale read, the time since the value was last confirmed as current. Null if it has not been confirmed since this node started.
    /// </summary>
    public TimeSpan? Age { get; init; }

    /// <summary>For a stale read, the time since a quorum last responded to this node, or null if none has since it started.</summary>
    public TimeSpan? LastQuorumContact { get; init; }

    /// <summary>Whether its idempotency key was used for another request; nothing was done.</summary>
    public bool IsKeyReused { get; init; }

    /// <summary>Whether this is the stored result of an earlier request with the same idempotency key.</summary>
    public bool IsReplay { get; init; }

    /// <summary>Whether it was applied, or a read found a value.</summary>
    public bool IsOk => Outcome == OutcomeKind.Done && Status == RegisterStatus.Ok;
}
