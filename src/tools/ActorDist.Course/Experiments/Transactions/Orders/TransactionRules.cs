namespace ActorDist.Course.Experiments.Transactions.Orders;

/// <summary>The safety rules of the commit protocol. Each mutant disables one.</summary>
internal sealed record TransactionRules
{
    /// <summary>A register that has denied a transaction never votes for it.</summary>
    public bool DenialsStand { get; init; } = true;

    /// <summary>A register votes only if it has not changed since the transaction read it.</summary>
    public bool VotesCompare { get; init; } = true;

    /// <summary>Registers that were only read vote too.</summary>
    public bool ReadsVote { get; init; } = true;

    /// <summary>A transaction commits only after all participants have voted.</summary>
    public bool AllMustVote { get; init; } = true;

    /// <summary>A transaction aborts only after a participant has denied it.</summary>
    public bool AbortsNeedDenials { get; init; } = true;

    /// <summary>A register remembers that it applied a transaction.</summary>
    public bool SettledIsKnown { get; init; } = true;

    /// <summary>A register forgets a transaction only after all participants have applied it.</summary>
    public bool ForgettingComesLast { get; init; } = true;

    /// <summary>A "forgotten" reply does not prove that the transaction aborted.</summary>
    public bool ForgottenIsOpen { get; init; } = true;

    /// <summary>A retry that reads again uses a new transaction ID.</summary>
    public bool NewReadsNewName { get; init; } = true;

    /// <summary>Plain writes wait while a register has voted.</summary>
    public bool PlainWritesWait { get; init; } = true;
}
