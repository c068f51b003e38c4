using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Testbed.Judging;

/// <summary>What a history of registers does not say by itself, and a verdict may depend on.</summary>
/// <param name="Initial">The value before the history, null for none.</param>
/// <param name="FailedCas">What a cas that failed says.</param>
/// <param name="NilRead">What a read of nil says.</param>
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
