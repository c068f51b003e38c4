using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Checks list-append transactions for dependency cycles (Adya 1999; Kingsbury and Alvaro, "Elle: inferring isolation anomalies from
/// experimental observations", VLDB 2020). It is sound but incomplete: every reported violation is real, but it may miss some.
/// </summary>
/// <param name="model">The model asked for, one of <see cref="IsolationLevels.All"/>.</param>
/// <param name="steps">Maximum edges that the cycle search visits before it returns unknown.</param>
public sealed class ListAppendJudge(string model = "strict-serializable", long steps = 100_000_000)
{
    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order. Include failed ones, whose writes must not be visible.</param>
    /// <exception cref="ArgumentException">There is no such model.</exception>
    public TransactionResult Judge(IReadOnlyList<Operation> operations) =>
        new TransactionCheckerCore(model, steps).Judge(operations, AppendHistory.TryRead);
}
