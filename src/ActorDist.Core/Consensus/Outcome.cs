using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus;

/// <summary>How a request ended.</summary>
/// <param name="Kind">What is known about its effect.</param>
/// <param name="Version">
/// Done: version of the register right after it, null when no replica holds one because it was never written or was collected.
/// Unknown: a version current before it was first presented.
/// </param>
/// <param name="Reply">Done: the state machine's answer.</param>
/// <param name="Reason">Failed or unknown: why, for people.</param>
public readonly record struct Outcome(OutcomeKind Kind, long? Version, ReadOnlyMemory<byte> Reply, string? Reason)
{
    /// <summary>Ballot of the chosen state that the answer rests on.</summary>
    public Ballot Ballot { get; init; }

    /// <summary>The state that the answer rests on, with all that shared the round. Null where this replica knows of none, or did not decide it.</summary>
    public RegisterState? State { get; init; }

    /// <summary>
    /// Stale read: when the state was last known to be current, in milliseconds of the caller's clock; null if not since the start.
    /// </summary>
    public long? KnownCurrentAt { get; init; }

    /// <summary>Of an operation that a client named: why it was neither applied nor recalled.</summary>
    public NameVerdict Name { get; init; }

    /// <summary>With <see cref="NameVerdict.LookAgain"/>: what to present it with (<see cref="Command.Releases"/>) if there is no receipt.</summary>
    public long Releases { get; init; }

    /// <summary>
    /// The <see cref="Command.MinVersion"/> for another attempt. Set with <see cref="NameVerdict.LookAgain"/>, and if a copy failed
    /// because its own value did not fit the register.
    /// </summary>
    public long? RetryFrom { get; init; }

    /// <summary>Whether it failed because the request is malformed or over a limit, so that no attempt can have succeeded.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>The name of an operation was given to another request.</summary>
    public static Outcome NameReused { get; } =
        Failed("the idempotency key names another request; nothing was done") with { Name = NameVerdict.Reused };

    internal static Outcome Failed(string reason) => new(OutcomeKind.Failed, null, default, reason);

    internal static Outcome Unknown(long? since, string reason) => new(OutcomeKind.Unknown, since, default, reason);
}
