using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Verdicts;

/// <summary>
/// Cross-checks two checkers of the same property. Checker bugs can go unnoticed for years, so a disagreement is reported as an error.
/// </summary>
internal static class SecondOpinion
{
    /// <summary>
    /// Combines two results. Returns the first if they agree, and the decided one if the other is unknown. If they contradict each other,
    /// returns unknown with <see cref="UnknownReason.JudgesDisagree"/> and names both checkers.
    /// </summary>
    /// <exception cref="ArgumentException">The results are for different properties.</exception>
    public static Judgement Combine(Judgement first, string firstName, Judgement second, string secondName)
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        if (!string.Equals(first.Property, second.Property, StringComparison.Ordinal))
            throw new ArgumentException(
                $"Cannot combine results for different properties: '{first.Property}' and '{second.Property}'.", nameof(second));

        // If both verdicts are unknown, prefer the reason from the checker that applies to this history, such as an exhausted budget.
        if (first.Verdict == Verdict.Unknown)
            return second.Reason == UnknownReason.NotJudgeable ? first : second;
        if (second.Verdict == Verdict.Unknown || second.Verdict == first.Verdict)
            return first;
        var violated = first.Verdict == Verdict.Violated ? first : second;
        return first with
        {
            Verdict = Verdict.Unknown,
            Reason = UnknownReason.JudgesDisagree,
            Anomaly = violated.Anomaly,
            Witness = violated.Witness,
            Sentence = $"The checkers disagree, so one has a bug: {firstName} reports {Word(first)}, {secondName} reports {Word(second)}. "
                + $"The reported violation: {violated.Sentence}",
        };
    }

    private static string Word(Judgement judgement) => judgement.Verdict == Verdict.Held ? "held" : "violated";
}
