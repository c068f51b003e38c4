using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.StateMachines;

/// <summary>A command for a register's state machine, with an ID that makes retries safe.</summary>
/// <param name="Id">The operation ID. Only reads may use <see cref="OpId.None"/>.</param>
/// <param name="Body">The command in the state machine's encoding.</param>
internal sealed record Command(OpId Id, ReadOnlyMemory<byte> Body)
{
    /// <summary>
    /// All of the session's operations with a lower sequence number have finished. The register may drop their records, and rejects late
    /// duplicates.
    /// </summary>
    public ulong Settled { get; init; }

    /// <summary>
    /// A version that the register had before the operation was first submitted, if known. If the register has evicted operation records
    /// newer than this, it cannot detect a duplicate and reports an unknown outcome.
    /// </summary>
    public long? Since { get; init; }

    /// <summary>
    /// The lowest register version at which the operation may take effect. It replaces <see cref="Since"/>, and makes duplicates safe
    /// however late they arrive.
    /// </summary>
    /// <remarks>
    /// A register that has all its operation records from this version on can detect a duplicate. Any other register rejects the command.
    /// Any value is safe if all copies carry the same one and each proposer gets at most one copy. With <see cref="Releases"/>, it is the
    /// version at which that count was read, because garbage collection resets the count.
    /// </remarks>
    public long? MinVersion { get; init; }

    /// <summary>
    /// Whether another copy of this operation may exist, from a retry or a hedge. If so, a rejection is recorded too, so that the other
    /// copy cannot succeed after the client saw a failure. A register that may have forgotten the other copy reports an unknown outcome.
    /// </summary>
    public bool IsRetry { get; init; }

    /// <summary>
    /// Whether the operation has a client's idempotency key. If so, <see cref="Settled"/> holds the request's fingerprint.
    /// </summary>
    public bool IsKeyed => KeyedRequest.Is(Settled);

    /// <summary>
    /// The value of <see cref="RegisterState.Releases"/> before a lookup that found no idempotency record, or null if no lookup was made.
    /// </summary>
    public long? Releases { get; init; }

    /// <summary>Set if the idempotency key is an acknowledged one.</summary>
    internal CallAttempt? Attempt { get; init; }
}
