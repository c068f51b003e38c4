using ActorDist.Lab.Demo;
using ActorDist.Lab.Runs;
using RunCoverage = ActorDist.Verification.Judgements.RunCoverage;

namespace ActorDist.Lab.Soak;

/// <summary>What rounds come to together: a violation above all, and no round that showed nothing counts as held.</summary>
internal static class SoakVerdict
{
    /// <summary>Decides.</summary>
    /// <param name="rounds">The rounds.</param>
    /// <param name="wasStopped">Whether somebody ended the soak before its time.</param>
    /// <param name="missedNemeses">The nemeses that the user named and that had no effect in any round.</param>
    public static (Verdict Verdict, string? Reason) Of(IReadOnlyList<SoakRow> rounds, bool wasStopped, params IEnumerable<string> missedNemeses)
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
                met: false, $"{unknown.Count} of {rounds.Count} rounds are unknown; the first is {first.Round}, seed {first.Seed}: {first.Reason}");
        }

        foreach (var nemesis in missedNemeses)
            coverage = coverage.Fault(nemesis, tookEffect: false, "no round injected it. Raise --minutes, --rounds or --fault-seconds");
        return coverage.Conclude();
    }
}
