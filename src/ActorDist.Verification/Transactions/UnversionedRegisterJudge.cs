using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Checks transactions on registers whose replies carry no versions, as in Maelstrom's txn-rw-register. The verdict is held only if some
/// order of the writes satisfies the model, violated if none does, and unknown if the search for one runs out of steps.
/// </summary>
/// <param name="model">The model asked for, one of <see cref="IsolationLevels.All"/>.</param>
/// <param name="steps">Steps that each search may take before it answers unknown.</param>
internal sealed class UnversionedRegisterJudge(string model = "strict-serializable", long steps = 100_000_000)
{
    /// <summary>Whether no reply of a history carries a version.</summary>
    public static bool Fits(IReadOnlyList<Operation> operations) =>
        !operations.Any(each => each.Output?.Any(step => step.Version is not null) ?? false);

    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order. Include failed ones, whose writes must not be visible.</param>
    /// <exception cref="ArgumentException">There is no such model.</exception>
    public TransactionResult Judge(IReadOnlyList<Operation> operations) =>
        new TransactionCheckerCore(model, steps).Judge(operations, RegisterHistory.TryReadUnversioned);
}
