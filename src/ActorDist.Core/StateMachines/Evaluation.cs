namespace ActorDist.Core.StateMachines;

/// <summary>The result of evaluating a command against a register's state.</summary>
internal enum Evaluation
{
    /// <summary>Applied now; the state changed.</summary>
    Applied,

    /// <summary>A read or a rejection; the content did not change.</summary>
    Unchanged,

    /// <summary>It had been applied before; the reply is the remembered one.</summary>
    Duplicate,

    /// <summary>Not applied, because it is a late duplicate of an operation that its session has finished.</summary>
    Settled,

    /// <summary>
    /// Not applied, because the records needed to detect a duplicate were evicted. An earlier attempt may have succeeded.
    /// </summary>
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

    /// <summary>
    /// Not applied, because this attempt of an acknowledged key is too old to be told from a late duplicate, or is from the future.
    /// </summary>
    Outdated,
}
