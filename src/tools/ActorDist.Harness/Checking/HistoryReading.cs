using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Harness.Checking;

/// <summary>Assumptions that a history file does not record but that can affect the verdict.</summary>
/// <param name="Initial">The initial value, or null for none.</param>
/// <param name="FailedCas">How to interpret a failed CAS.</param>
/// <param name="NilRead">How to interpret a read of nil.</param>
internal sealed record HistoryReading(long? Initial, FailedCas FailedCas, NilRead NilRead)
{
    /// <summary>The initial value, if it is not an integer.</summary>
    public string? InitialText { get; init; }

    /// <summary>The sum of a bank's balances. If null, the first read defines it.</summary>
    public long? Total { get; init; }

    public bool AllowsNegativeBalances { get; init; }

    public SearchBudget Budget { get; init; } = SearchBudget.Default;

    /// <summary>Steps are the only bound of the transaction checkers, so they are never unlimited.</summary>
    public long TransactionSteps => Budget.Steps == long.MaxValue ? 100_000_000 : Budget.Steps;
}
