using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.StateMachines;

/// <summary>A register's deduplication record of one operation.</summary>
/// <param name="Id">The operation ID.</param>
/// <param name="Settled">The command's <see cref="Command.Settled"/>.</param>
/// <param name="Version">The register's version after the operation.</param>
/// <param name="Reply">The original reply.</param>
public readonly record struct OperationRecord(OpId Id, ulong Settled, long Version, ReadOnlyMemory<byte> Reply)
{
    /// <summary>
    /// Whether the operation has an idempotency key. The register keeps it until its idempotency record is written
    /// (<see cref="StateEvaluation.Release"/>). Older states store 0 instead of its fingerprint.
    /// </summary>
    public bool IsKeyed => (Settled == 0 && !IsReleaseMark) || KeyedRequest.Is(Settled);

    /// <summary>Set if the key is an acknowledged one. The register then drops the record once the client has ended that call.</summary>
    internal CallNumber? Call { get; init; }

    /// <summary>Whether this is the pseudo-record that stores the register's release count.</summary>
    internal bool IsReleaseMark => Id.Session == 0;

    internal static OperationRecord ReleaseMark(long releases, long version) => new(new OpId(0, (ulong)releases), 0, version, default);
}
