using System.Collections.Immutable;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Verdicts;

/// <summary>
/// The rule for the verdict of a whole run. A checker sees only a history, so it cannot know that a node was never read or that a
/// partition dropped nothing. A run is held only if every checker says held and the run exercised everything that the verdict claims.
/// Otherwise it is unknown, with the reasons. A violation always stands.
/// </summary>
/// <remarks>Immutable: each method returns a new value.</remarks>
/// <example>
/// <code>
/// var result = new RunCoverage()
///     .NodesRead(["n1", "n2"], read: ["n1"])
///     .Fault("partition", tookEffect: dropped > 0, "no message was dropped")
///     .AfterHealing(succeeded)
///     .Apply(judgement);
/// </code>
/// </example>
internal sealed class RunCoverage
{
    /// <summary>The property that is reported if no checker ran.</summary>
    public const string Property = "coverage";

    private readonly ImmutableList<string> _gaps;

    /// <summary>A run with no known gaps.</summary>
    public RunCoverage() => _gaps = [];

    private RunCoverage(ImmutableList<string> gaps) => _gaps = gaps;

    /// <summary>One sentence for each requirement that the run did not meet.</summary>
    public IReadOnlyList<string> Gaps => _gaps;

    /// <summary>Requires that each of <paramref name="nodes"/> is in <paramref name="read"/>, the nodes that answered a read.</summary>
    public RunCoverage NodesRead(IEnumerable<string> nodes, IEnumerable<string> read)
    {
        string[] unread = [.. nodes.Except(read, StringComparer.Ordinal)];
        return Require(unread.Length == 0, $"No read succeeded on {string.Join(", ", unread)}");
    }

    /// <summary>Requires that a requested fault had an observed effect. <paramref name="why"/> is shown if it had none.</summary>
    public RunCoverage Fault(string name, bool tookEffect, string? why = null) =>
        Require(tookEffect, $"The fault '{name}' had no observed effect{(why is null ? "" : $": {why}")}");

    /// <summary>Requires that at least one operation started and succeeded after the last fault was healed.</summary>
    /// <param name="succeeded">The number of such operations.</param>
    /// <param name="target">The node or store that the count is for; null for the whole system.</param>
    public RunCoverage AfterHealing(long succeeded, string? target = null) =>
        Require(succeeded > 0, $"No operation succeeded{(target is null ? "" : $" on {target}")} after the faults were healed");

    /// <summary>Adds any other requirement. <paramref name="reason"/> is the sentence that is shown if it is not met.</summary>
    public RunCoverage Require(bool met, string reason)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        var sentence = reason.EndsWith('.') ? reason : reason + ".";
        if (met || _gaps.Contains(sentence, StringComparer.Ordinal))
            return this;
        return new RunCoverage(_gaps.Add(sentence));
    }

    /// <summary>The verdict of the run: the worst of the checkers' verdicts, and at best unknown with a gap or without a checker.</summary>
    public Verdict Decide(params IEnumerable<Verdict> verdicts)
    {
        var worst = verdicts.DefaultIfEmpty(Verdict.Unknown).Max();
        if (worst == Verdict.Held && !_gaps.IsEmpty)
            return Verdict.Unknown;
        return worst;
    }

    /// <summary>The first of the worst judgements, with the verdict of <see cref="Decide"/>. An unknown result lists the gaps.</summary>
    public Judgement Apply(params IEnumerable<Judgement> judgements)
    {
        var worst = judgements.MaxBy(each => each.Verdict)
            ?? Judgement.Undecided(Property, UnknownReason.NothingTested, "No checker ran.", default);
        if (_gaps.IsEmpty || Decide(worst.Verdict) != Verdict.Unknown)
            return worst;
        var gaps = string.Join(' ', _gaps);
        return worst.Verdict == Verdict.Unknown
            ? worst with { Sentence = $"{worst.Sentence} {gaps}" }
            : worst with { Verdict = Verdict.Unknown, Reason = UnknownReason.NothingTested, Sentence = gaps };
    }
}
