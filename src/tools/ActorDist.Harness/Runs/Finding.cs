using ActorDist.Harness.Requests;
using ActorDist.Harness.Verdicts;
using Checked = ActorDist.Verification.Judgements.Verdict;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.Harness.Runs;

/// <summary>The result of an experiment.</summary>
/// <param name="Verdict">Whether the claim held.</param>
/// <param name="Reason">The explanation, or null if the claim held.</param>
/// <param name="Counts">Named measurements.</param>
internal sealed record Finding(Verdict Verdict, string? Reason, IReadOnlyDictionary<string, long> Counts)
{
    /// <summary>The reason reported for a cancelled run.</summary>
    public const string Stopped = "the run was stopped early; the histories up to that point were checked";

    /// <summary>The result in one sentence, with its numbers.</summary>
    public string? Summary { get; init; }

    /// <summary>Held or violated, with a sentence that states the observation.</summary>
    public static Finding Of(bool held, string observation) => held ? Held() with { Summary = observation } : Violated(observation);

    /// <summary>The claim held.</summary>
    public static Finding Held(params (string Name, long Count)[] counts) => new(Verdict.Held, Reason: null, Named(counts));

    /// <summary>The claim is wrong.</summary>
    public static Finding Violated(string reason, params (string Name, long Count)[] counts) => new(Verdict.Violated, reason, Named(counts));

    /// <summary>The run was inconclusive.</summary>
    public static Finding Unknown(string reason, params (string Name, long Count)[] counts) => new(Verdict.Unknown, reason, Named(counts));

    /// <summary>The same finding, but unknown instead of held if the run has a gap.</summary>
    public Finding Given(RunCoverage coverage)
    {
        var (verdict, reason) = coverage.Conclude();
        return Verdict == Verdict.Held ? this with { Verdict = verdict, Reason = reason } : this;
    }

    /// <summary>The worse of this finding and an audit's verdict.</summary>
    public Finding Given(AuditResult audit) => (Verdict, audit.Judgement.Verdict) switch
    {
        (not Verdict.Violated, Checked.Violated) => new(Verdict.Violated, audit.Judgement.Sentence, Counts),
        (Verdict.Held, Checked.Unknown) => new(Verdict.Unknown, audit.Judgement.Sentence, Counts),
        _ => this,
    };

    private static Dictionary<string, long> Named((string Name, long Count)[] counts) =>
        counts.ToDictionary(count => count.Name, count => count.Count, StringComparer.Ordinal);
}
