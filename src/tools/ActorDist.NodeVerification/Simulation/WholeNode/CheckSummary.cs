using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>The counts of the checks over all runs of a sweep.</summary>
internal sealed class CheckSummary(IReadOnlyList<ClusterOutcome> runs)
{
    /// <summary>This many drawn seeds reach every check, unless one is broken.</summary>
    public const int SeedsForAll = 300;

    public IReadOnlyDictionary<string, CheckCounts.Count> Totals { get; } = Sum(runs);

    public IEnumerable<string> Lines =>
    [
        $"{"CHECK",-28} {"RAN",9} {"WAIVED",9}",
        .. Totals.Where(each => each.Value is not (0, 0)).Select(each => $"{each.Key,-28} {each.Value.Ran,9} {each.Value.Waived,9}"),
        $"checks that never ran: {string.Join(", ", NeverRan.DefaultIfEmpty("none"))}",
    ];

    /// <summary>The names of the exemptions that applied, on one line.</summary>
    public string Exemptions => string.Join(
        ", ",
        Totals.Keys.Where(key => key.StartsWith(Exemption.Prefix, StringComparison.Ordinal)).Select(key => key[Exemption.Prefix.Length..]));

    private IEnumerable<string> NeverRan =>
        Totals.Where(each => each.Value.Ran == 0 && !each.Key.StartsWith(Exemption.Prefix, StringComparison.Ordinal))
            .Select(each => each.Key);

    /// <summary>The outcome of a sweep of drawn seeds that all held.</summary>
    public ClusterOutcome Conclude() => runs.Count >= SeedsForAll && NeverRan.Any()
        ? runs[0] with { Verdict = Verdict.Unknown, Reason = $"coverage: no seed ran these checks: {string.Join(", ", NeverRan)}" }
        : runs[0];

    private static IReadOnlyDictionary<string, CheckCounts.Count> Sum(IReadOnlyList<ClusterOutcome> runs)
    {
        var totals = new CheckCounts();
        foreach (var (check, count) in runs.SelectMany(run => run.Checks))
            totals.Add(check, count);
        return totals.All;
    }
}
