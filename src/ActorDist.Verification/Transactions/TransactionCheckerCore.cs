using ActorDist.Verification.Judgements;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>The shared core of the transaction checkers, which derives a model's verdict from the dependencies.</summary>
/// <param name="model">One of <see cref="IsolationLevels.All"/>.</param>
/// <param name="steps">Maximum edges that the cycle search visits before it returns unknown.</param>
internal sealed class TransactionCheckerCore(string model, long steps)
{
    /// <summary>Infers the dependencies, or returns null and a reason if the history is unsupported.</summary>
    public delegate TransactionHistory? Reader(IEnumerable<Operation> operations, out string whyNot);

    /// <summary>Checks a history.</summary>
    public TransactionResult Judge(IReadOnlyList<Operation> operations, Reader read)
    {
        ArgumentNullException.ThrowIfNull(operations);
        if (!IsolationLevels.All.Contains(model, StringComparer.Ordinal))
            throw new ArgumentException(
                $"Unknown model '{model}'. Expected one of {string.Join(", ", IsolationLevels.All)}.", nameof(operations));
        var size = HistorySize.Of(operations);
        if (read(operations, out var whyNot) is not { } history)
            return new TransactionResult(Undecided(UnknownReason.NotJudgeable, whyNot, size), [], [], []);
        var (anomalies, isSpent) = Find(history);
        if (!anomalies.Exists(RulesOut) && !isSpent)
        {
            (var unavoidable, isSpent) = new UnorderedWrites(history, model, steps).Check();
            if (unavoidable is not null)
                anomalies.Add(unavoidable);
        }

        var (not, alsoNot) = IsolationLevels.Boundary(anomalies.Select(each => each.Name));
        var judgement = anomalies.Find(RulesOut) is { } worst
            ? Judgement.Violated(model, worst.Name, worst.Sentence, worst.Witness, size)
            : isSpent
                ? Undecided(UnknownReason.StepBudget, $"the budget of {steps} steps was spent before the order of the transactions was established", size)
                : history.Doubt is { } doubt
                    ? Undecided(UnknownReason.NotJudgeable, doubt, size)
                    : history.Reads == 0 || history.Graph.Edges == 0
                        ? Undecided(UnknownReason.NothingTested, "no two transactions depend on each other, so nothing was tested", size)
                        : Judgement.Held(
                            model, $"No violation of {model} in {size.Operations} transactions with {history.Reads} reads.", size);
        return new TransactionResult(judgement, anomalies, not, alsoNot);
    }

    /// <summary>Finds the standard anomalies. If none violates the model, also applies the model's own rule.</summary>
    private (List<Anomaly> Anomalies, bool IsSpent) Find(TransactionHistory history)
    {
        var search = new CycleSearch(history, steps);
        List<Anomaly> anomalies = [.. history.Anomalies, .. search.Find()];
        if (anomalies.Exists(RulesOut))
            return (anomalies, search.IsSpent);
        var rules = new ModelRules(history, steps);
        if (rules.Against(model) is { } found)
            anomalies.Add(found);
        return (anomalies, search.IsSpent || rules.IsSpent);
    }

    private Judgement Undecided(UnknownReason reason, string why, HistorySize size) =>
        Judgement.Undecided(model, reason, $"Undecided: {why}.", size);

    private bool RulesOut(Anomaly anomaly)
    {
        var (not, alsoNot) = IsolationLevels.Boundary([anomaly.Name]);
        return not.Contains(model, StringComparer.Ordinal) || alsoNot.Contains(model, StringComparer.Ordinal);
    }
}
