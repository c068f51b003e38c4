using ActorDist.Harness.Cloud;

namespace ActorDist.Harness.Requests;

/// <summary>
/// Checks a group against the cloud's ledger. Each change was requested after the previous one converged, so the ledger must show exactly
/// those changes in order. For example, a repeated "remove two" shows up as a third consecutive deletion.
/// </summary>
/// <param name="Violation">An unexpected or missing change, if any.</param>
/// <param name="Gap">Why the check is inconclusive, if it is.</param>
/// <param name="Created">Servers that the cloud created.</param>
/// <param name="Deleted">Servers that the cloud deleted.</param>
internal sealed record GroupLedger(string? Violation, string? Gap, int Created, int Deleted)
{
    /// <summary>Compares one group's requests with its ledger entries. Both must be in chronological order.</summary>
    public static GroupLedger Judge(string name, IReadOnlyList<ScalingStep> steps, IEnumerable<LedgerEntry> ledger)
    {
        var done = ledger.Select(entry => entry.Action switch { "created" => 1, "deleted" => -1, _ => 0 }).Where(change => change != 0).ToArray();
        var (at, violation, gap) = (0, (string?)null, (string?)null);
        foreach (var run in Runs(steps))
        {
            var way = Math.Sign(run[0].Change);
            var asked = run.Sum(step => Math.Abs(step.Change));
            var seen = done.Skip(at).TakeWhile(change => change == way).Count();
            at += seen;
            if (run.Find(step => step.Refusal is not null) is { } refused)
                violation ??= $"{name}: {refused.Key} was refused: {refused.Refusal}";
            else if (seen > asked || (seen < asked && run.TrueForAll(step => step.IsConverged)))
                violation ??= $"{name}: {string.Join(" and ", run.Select(step => step.Key))} asked for {Count(way * asked)}; the cloud's ledger shows {Count(way * seen)}";
            else if (run.Find(step => !step.IsAcknowledged) is { } unanswered)
                gap ??= $"{name}: {unanswered.Key} was never acknowledged";
            else if (run.Find(step => !step.IsConverged) is { } open)
                gap ??= $"{name}: {open.Key} was acknowledged, but the group did not reach the requested size in time";
        }

        if (at < done.Length)
            violation ??= $"{name}: the cloud {(done[at] > 0 ? "created" : "deleted")} {done.Length - at} more servers than requested";

        return new GroupLedger(violation, violation is null ? gap : null, done.Count(change => change > 0), done.Count(change => change < 0));
    }

    private static string Count(int change) => change < 0 ? $"{-change} deleted" : $"{change} created";

    /// <summary>Groups consecutive steps in the same direction, because the ledger shows no boundary between them.</summary>
    private static IEnumerable<List<ScalingStep>> Runs(IReadOnlyList<ScalingStep> steps)
    {
        for (var from = 0; from < steps.Count;)
        {
            var way = Math.Sign(steps[from].Change);
            var run = steps.Skip(from).TakeWhile(step => Math.Sign(step.Change) == way).ToList();
            yield return run;
            from += run.Count;
        }
    }
}
