using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.NodeVerification.Soak;

/// <summary>Combines round verdicts. A violation takes precedence, and one inconclusive round makes the soak unknown.</summary>
internal static class SoakVerdict
{
    /// <summary>Returns the soak's verdict and reason.</summary>
    /// <param name="rounds">The rounds.</param>
    /// <param name="wasStopped">Whether the soak was cancelled.</param>
    /// <param name="missedNemeses">The nemeses that the user named and that had no effect in any round.</param>
    public static (Verdict Verdict, string? Reason) Of(
        IReadOnlyList<SoakRow> rounds, bool wasStopped, params IEnumerable<string> missedNemeses)
    {
        if (rounds.FirstOrDefault(round => round.Verdict == Verdict.Violated) is { } violated)
            return (Verdict.Violated, $"round {violated.Round}, seed {violated.Seed}: {violated.Reason}");
        var unknown = rounds.Where(round => round.Verdict == Verdict.Unknown).ToList();
        var coverage = new RunCoverage()
            .Require(rounds.Count > 0, "no round ran")
            .Require(!wasStopped, $"the run was stopped early. {rounds.Count - unknown.Count} of {rounds.Count} rounds held until then");
        if (unknown is [var first, ..])
        {
            coverage = coverage.Require(
                met: false,
                $"{unknown.Count} of {rounds.Count} rounds are unknown; the first is {first.Round}, seed {first.Seed}: {first.Reason}");
        }

        foreach (var nemesis in missedNemeses)
            coverage = coverage.Fault(nemesis, tookEffect: false, "no round injected it. Raise --minutes, --rounds or --fault-seconds");
        return coverage.Conclude();
    }
}
