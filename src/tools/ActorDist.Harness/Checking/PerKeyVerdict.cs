using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Checking;

/// <summary>Combines per-key results into one.</summary>
internal static class PerKeyVerdict
{
    /// <summary>
    /// The worst of all: violated, then unknown, then held. A key on which nothing was tested does not count, unless nothing was tested on
    /// any.
    /// </summary>
    /// <param name="judgements">One or more, with their keys.</param>
    public static Judgement Merge(IReadOnlyList<(string? Key, Judgement Judgement)> judgements)
    {
        ArgumentNullException.ThrowIfNull(judgements);
        var tested = judgements.Where(each => each.Judgement.Reason != UnknownReason.NothingTested).ToArray();
        var (key, worst) = tested.Length == 0 ? judgements[0] : tested.MaxBy(each => each.Judgement.Verdict);
        var untested = judgements.Count - tested.Length;
        var untestedNote = untested > 0 ? $"; on {untested} others nothing was tested" : "";
        return worst with
        {
            Sentence = worst.Verdict == Verdict.Held
                ? $"No violation of {worst.Property} on {tested.Length} keys{untestedNote}."
                : $"Key \"{key}\": {worst.Sentence}",
            Operations = judgements.Sum(each => each.Judgement.Operations),
            UnknownOperations = judgements.Sum(each => each.Judgement.UnknownOperations),
        };
    }
}
