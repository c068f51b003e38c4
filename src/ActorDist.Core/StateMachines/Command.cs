namespace ActorDist.Core.StateMachines;

/// <summary>A command for a register's state machine, with an ID that makes retries safe.</summary>
/// <param name="Id">The operation ID. Only reads may use <see cref="OpId.None"/>.</param>
/// <param name="Body">The command in the state machine's encoding.</param>
public sealed record Command(OpId Id, ReadOnlyMemory<byte> Body)
{
    /// <summary>
    /// Operations of the same session with a lower sequence are over; the register may forget them and refuses late copies.
    /// </summary>
    public ulong Settled { get; init; }

    /// <summary>
    /// A version of the register that was current before the operation was first presented, if known. When the register has
    /// forgotten operations later than that, it refuses to guess whether this one was applied.
    /// </summary>
    public long? Since { get; init; }

    /// <summary>
    /// Makes copies of one operation safe at any delay, in place of <see cref="Since"/>. No copy takes effect below this version, so
    /// a register that has forgotten nothing from this version on knows whether another copy did. Any other register rejects the copy.
    /// Every value is safe if all copies carry the same one and each proposer gets at most one copy.
    /// With <see cref="Releases"/> it is the version at which that count was read, because garbage collection resets the count.
    /// </summary>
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
}
