using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Checks register transactions (Elle's rw-register), as <see cref="ListAppendJudge"/> does for lists. Values must be unique per register,
/// and deletes are not supported. The write order comes from <see cref="MicroOperation.Version"/>, which is required on reads of a register
/// with several writes and optional on writes. The check is sound but incomplete.
/// </summary>
/// <param name="model">The model asked for, one of <see cref="IsolationLevels.All"/>.</param>
/// <param name="steps">Maximum edges that the cycle search visits before it returns unknown.</param>
public sealed class ReadWriteRegisterJudge(string model = "strict-serializable", long steps = 100_000_000)
{
    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order. Include failed ones, whose writes must not be visible.</param>
    /// <exception cref="ArgumentException">There is no such model.</exception>
    public TransactionResult Judge(IReadOnlyList<Operation> operations) =>
        new TransactionCheckerCore(model, steps).Judge(operations, RegisterHistory.TryRead);
}
