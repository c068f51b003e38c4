using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus;

/// <summary>The result of a request.</summary>
/// <param name="Kind">Whether it took effect.</param>
/// <param name="Version">If done, the register's version after the request, or null if it was never written or was collected. If unknown, a
/// version from before the first submission.</param>
/// <param name="Reply">The state machine's reply, if done.</param>
/// <param name="Reason">A human-readable reason, if failed or unknown.</param>
public readonly record struct Outcome(OutcomeKind Kind, long? Version, ReadOnlyMemory<byte> Reply, string? Reason)
{
    internal const string SettledReason = "the sender has already finished this operation, so the late copy was rejected";
    internal const string OutdatedReason = "the attempt's time is too far from the Idempotency-Clock. A call that is still open needs a "
        + "new Idempotency-Progress, and an acknowledged one must not be sent again";

    /// <summary>The ballot of the chosen state that the reply is based on.</summary>
    public Ballot Ballot { get; init; }

    /// <summary>
    /// The state after the whole batch that contained the request. Null if this replica knows no state or did not run the round.
    /// </summary>
    public RegisterState? State { get; init; }

    /// <summary>
    /// For a stale read, when the state was last confirmed as current, in milliseconds of the caller's clock. Null if unknown.
    /// </summary>
    public long? KnownCurrentAt { get; init; }

    /// <summary>Why an operation with an idempotency key was rejected.</summary>
    public NameVerdict Name { get; init; }

    /// <summary>
    /// With <see cref="NameVerdict.LookAgain"/>, the <see cref="Command.Releases"/> to resubmit with if no idempotency record exists.
    /// </summary>
    public long Releases { get; init; }

    /// <summary>
    /// The <see cref="Command.MinVersion"/> to use for a retry. Set with <see cref="NameVerdict.LookAgain"/>, or if the register rejected
    /// the command's minimum version.
    /// </summary>
    public long? RetryFrom { get; init; }

    /// <summary>Whether it failed because the request is malformed or over a limit, so that no attempt can have succeeded.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>Whether this is the stored result of an earlier request with the same idempotency key.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The outcome for an idempotency key that belongs to a different request.</summary>
    public static Outcome NameReused { get; } =
        Failed("the idempotency key names another request; nothing was done") with { Name = NameVerdict.Reused };

    internal static Outcome Failed(string reason) => new(OutcomeKind.Failed, null, default, reason);

    internal static Outcome Unknown(long? since, string reason) => new(OutcomeKind.Unknown, since, default, reason);
}
