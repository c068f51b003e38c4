namespace ActorDist.Core.StateMachines;

/// <summary>
/// What a client asks of a register: a command of its kind's state machine, with the identity that makes a retry harmless.
/// </summary>
/// <param name="Id">Identity; may be <see cref="OpId.None"/> only when the state machine calls the body a read.</param>
/// <param name="Body">The kind's own encoding.</param>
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
    /// Another copy of this operation was or is being presented elsewhere: a retry or a hedge. A rejection is then recorded like an
    /// application, or the other copy might succeed after the client was told that it did not; and a register that may have forgotten
    /// the other copy refuses to guess.
    /// </summary>
    public bool IsRetry { get; init; }

    /// <summary>Whether a client named it, so that it happens once however much else happens: <see cref="Settled"/> holds what it asks for.</summary>
    public bool IsKeyed => KeyedRequest.Is(Settled);

    /// <summary>
    /// For an operation that a client named: <see cref="RegisterState.Releases"/> as it was before its receipt was looked for in vain; null where
    /// none was looked for.
    /// </summary>
    public long? Releases { get; init; }
}
