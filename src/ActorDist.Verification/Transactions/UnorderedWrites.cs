using ActorDist.Verification.Graphs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Transactions;

/// <summary>Decides a history whose known dependencies show no anomaly, but whose replies leave the order of some writes open.</summary>
internal sealed class UnorderedWrites(TransactionHistory history, string model, long steps)
{
    private const string Strongest = "strict-serializable";

    /// <summary>An anomaly if every order violates the model.</summary>
    public (Anomaly? Anomaly, bool IsSpent) Check()
    {
        if (!DoesOrderMatter())
            return (null, false);
        int[] all = [.. Enumerable.Range(0, history.Operations.Length).Where(history.DidHappen)];
        var accesses = new TransactionAccesses(history, all);

        // Try the strongest model first. It implies all the others, and is the cheapest to decide because real time orders most pairs.
        if (model is not Strongest && VersionOrderSearch.Run(Strongest, accesses, new StepCounter(steps)) == Verdict.Held)
            return (null, false);
        var verdict = VersionOrderSearch.Run(model, accesses, new StepCounter(steps));
        if (verdict != Verdict.Violated)
            return (null, verdict == Verdict.Unknown);
        int[] witness = [.. Shrink(all).OrderBy(each => history.Operations[each].Outcome == OperationOutcome.Ok)];
        var why = $"no order of the writes of these {witness.Length} transactions satisfies {model}";
        return (history.Impossible(IsolationLevels.NoOrderPrefix + model, witness, why), false);
    }

    /// <summary>
    /// Whether a search over write orders is needed. Writes that were never read can be ordered topologically, unless two writers of a key
    /// lie on a dependency cycle.
    /// </summary>
    private bool DoesOrderMatter()
    {
        if (model is "read-uncommitted" or "read-committed")
            return false;
        if (history.Orders.Any(order => order.UnplacedReads.Count > 0))
            return true;
        var components = history.Graph.Cyclic(Dependency.All | VersionOrderSearch.TimeOrderOf(model))
            .SelectMany((members, component) => members.Select(member => (member, component))).ToDictionary();
        return history.Orders.Any(order => order.Unseen.Concat(order.Anywhere).Select(version => version.Writer).Distinct()
            .Where(components.ContainsKey).CountBy(writer => components[writer]).Any(count => count.Value > 1));
    }

    /// <summary>Removes ever shorter runs of transactions for as long as the rest still violates the model.</summary>
    private int[] Shrink(int[] kept)
    {
        const int SetupSteps = 20;
        var budget = new StepCounter(steps);
        for (var size = kept.Length / 2; size > 0; size /= 2)
        {
            for (var end = kept.Length; end > 0 && !budget.IsSpent; end -= size)
            {
                int[] rest = [.. kept[..Math.Max(0, end - size)], .. kept[end..]];
                budget.Spend((long)SetupSteps * history.Operations.Length);
                if (VersionOrderSearch.Run(model, new TransactionAccesses(history, rest), budget) == Verdict.Violated)
                    kept = rest;
            }
        }

        return kept;
    }
}
