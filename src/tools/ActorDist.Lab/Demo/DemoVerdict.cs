using ActorDist.Harness.Verdicts;
using Checked = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Lab.Demo;

/// <summary>
/// The demo's checker. It relies on the surviving state, not on the senders' reports. A violation takes precedence over other problems, and
/// a run that tested nothing is unknown.
/// </summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Reason">The explanation, or null if the run passed.</param>
/// <param name="Lost">At least this many acknowledged requests are missing from their groups or from the records.</param>
internal sealed record DemoVerdict(Verdict Verdict, string? Reason, int Lost)
{
    private const int NamedAtMost = 5;

    /// <summary>Derives the verdict from the evidence.</summary>
    public static DemoVerdict Judge(DemoEvidence evidence)
    {
        var recorded = evidence.Recorded.Intersect(evidence.Requests).Select(request => request.RequestId);
        string[] lost = [.. evidence.Acknowledged.Except(recorded, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        var lostCount = Math.Max(lost.Length, evidence.Audit.Lost);
        if (Violation(evidence, lost) is { } violation)
            return new DemoVerdict(Verdict.Violated, violation, lostCount);
        if (Gap(evidence) is { } gap)
            return new DemoVerdict(Verdict.Unknown, gap, lostCount);
        return new DemoVerdict(Verdict.Held, Reason: null, lostCount);
    }

    private static string? Violation(DemoEvidence evidence, string[] lost)
    {
        if (lost.Length > 0)
            return $"acknowledged and lost: {Some(lost)}";
        if (evidence.Audit.Judgement is { Verdict: Checked.Violated } audit)
            return audit.Sentence;
        if (evidence.WrongAnswers.Count > 0)
            return Some(evidence.WrongAnswers);
        return evidence.Groups.Select(group => group.Violation).FirstOrDefault(wrong => wrong is not null);
    }

    /// <summary>Returns why a run without violations is inconclusive, or null if it passed.</summary>
    private static string? Gap(DemoEvidence evidence)
    {
        if (!evidence.KillObserved)
        {
            return "the exit of the killed process was not observed";
        }

        if (evidence.ShardsOfVictim == 0)
        {
            return "the killed node held no shard, so nothing had to move";
        }

        if (evidence.Takeover is null)
        {
            return "some shards did not answer after the kill";
        }

        if (evidence.AcknowledgedDuringOutage < 1)
        {
            return "no request was answered between the kill and the end of the failover";
        }

        if (evidence.Repeated < 1)
        {
            return "no acknowledged request was repeated to compare the answers";
        }

        var unanswered = evidence.Requests.Select(r => r.RequestId).Except(evidence.Acknowledged, StringComparer.Ordinal).ToArray();
        if (unanswered.Length > 0)
        {
            return $"not acknowledged despite retries: {Some(unanswered)}";
        }

        // Check for unknown outcomes separately. The audit tolerates them, and the list above lacks the extra requests that timed the kill.
        var audit = evidence.Audit.Judgement;
        if (audit.UnknownOperations > 0)
            return $"{audit.UnknownOperations} requests have an unknown outcome despite retries";
        if (evidence.Interrupted < 1)
            return "the kill interrupted no request after its group had applied it";
        if (audit.Verdict == Checked.Unknown)
            return audit.Sentence;
        return evidence.Groups.Select(group => group.Gap).FirstOrDefault(gap => gap is not null);
    }

    private static string Some(IReadOnlyCollection<string> what) =>
        string.Join(", ", what.Take(NamedAtMost)) + (what.Count > NamedAtMost ? $" and {what.Count - NamedAtMost} more" : "");
}
