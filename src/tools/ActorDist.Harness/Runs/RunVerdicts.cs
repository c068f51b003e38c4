using ActorDist.Verification.Judgements;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Harness.Runs;

/// <summary>Applies <see cref="RunCoverage"/> to experiments and soaks.</summary>
internal static class RunVerdicts
{
    /// <summary>Requires that each fault was injected and that its effect was observed.</summary>
    public static RunCoverage Faults(this RunCoverage coverage, IEnumerable<RunFault> faults) => faults.Aggregate(
        coverage, (covered, fault) => covered.Fault(fault.What, fault is { NotMade: null, Evidence.Count: > 0 }, fault.NotMade));

    /// <summary>The verdict of a run without a violation. The reason is the first gap, which usually causes the others.</summary>
    public static (Verdicts.Verdict Verdict, string? Reason) Conclude(this RunCoverage coverage) =>
        coverage.Decide(Verdict.Held) == Verdict.Held
            ? (Verdicts.Verdict.Held, null)
            : (Verdicts.Verdict.Unknown, coverage.Gaps[0].TrimEnd('.'));
}
