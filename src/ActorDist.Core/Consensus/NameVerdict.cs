namespace ActorDist.Core.Consensus;

/// <summary>Why an operation with an idempotency key was neither applied nor answered with its earlier result.</summary>
public enum NameVerdict
{
    /// <summary>The operation was applied, was recognized as a duplicate, or has no idempotency key.</summary>
    None,

    /// <summary>An idempotency record may exist. Look it up, then resubmit (<see cref="StateMachines.Evaluation.LookAgain"/>).</summary>
    LookAgain,

    /// <summary>The register holds too many operations with idempotency keys. Retry shortly.</summary>
    NoRoom,

    /// <summary>The idempotency key belongs to a different request.</summary>
    Reused,

    /// <summary>
    /// A transaction has locked the register (<see cref="StateMachines.Evaluation.Locked"/>). This also applies without an idempotency key.
    /// </summary>
    Locked,
}
