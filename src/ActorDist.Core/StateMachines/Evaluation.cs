namespace ActorDist.Core.StateMachines;

/// <summary>The result of evaluating a command against a register's state.</summary>
public enum Evaluation
{
    /// <summary>Applied now; the state changed.</summary>
    Applied,

    /// <summary>A read or a rejection; the content did not change.</summary>
    Unchanged,

    /// <summary>It had been applied before; the reply is the remembered one.</summary>
    Duplicate,

    /// <summary>A late copy of an operation whose session has declared it over; not applied.</summary>
    Settled,

    /// <summary>The register has forgotten operations of that time, so whether it was applied is not known; not applied now.</summary>
    Forgotten,

    /// <summary>
    /// Not applied, because an earlier result for this idempotency key may have moved to an idempotency record. Look it up. If there is
    /// none, resubmit with the <see cref="RegisterState.Releases"/> from before the lookup.
    /// </summary>
    LookAgain,

    /// <summary>Not applied, because too many operations are waiting for their idempotency records to be written. Retry shortly.</summary>
    NoRoom,

    /// <summary>A transaction holds the register: not applied. The reply is a <see cref="Transactions.Vote"/> that names it.</summary>
    Locked,

    /// <summary>Rejected permanently, because the idempotency key belongs to a different request.</summary>
    NameReused,
}
