namespace ActorDist.Verification.Judgements;

/// <summary>The result of checking one history, in the form that all checkers share.</summary>
/// <param name="Property">The checked property, such as <c>monotonic-reads</c>.</param>
/// <param name="Verdict">Held, violated or unknown.</param>
/// <param name="Reason">Why the verdict is unknown, or <see cref="UnknownReason.None"/>.</param>
/// <param name="Anomaly">The anomaly's name, such as <c>G1a</c> or <c>lost</c>. Null without a violation.</param>
/// <param name="Sentence">A readable explanation. For a violation, it names the impossible reply.</param>
/// <param name="Witness">The counterexample. Empty without a violation.</param>
/// <param name="Operations">The number of operations checked, excluding definite failures.</param>
/// <param name="UnknownOperations">How many of them had an unknown outcome.</param>
public sealed record Judgement(
    string Property,
    Verdict Verdict,
    UnknownReason Reason,
    string? Anomaly,
    string Sentence,
    IReadOnlyList<WitnessOperation> Witness,
    int Operations,
    int UnknownOperations)
{
    /// <summary>No violation in this history.</summary>
    public static Judgement Held(string property, string sentence, HistorySize size) =>
        new(property, Verdict.Held, UnknownReason.None, Anomaly: null, sentence, [], size.Operations, size.UnknownOperations);

    /// <summary>A violation and its evidence.</summary>
    public static Judgement Violated(
        string property, string anomaly, string sentence, IReadOnlyList<WitnessOperation> witness, HistorySize size) =>
        new(property, Verdict.Violated, UnknownReason.None, anomaly, sentence, witness, size.Operations, size.UnknownOperations);

    /// <summary>An unknown verdict with its reason.</summary>
    public static Judgement Undecided(string property, UnknownReason reason, string sentence, HistorySize size) =>
        new(property, Verdict.Unknown, reason, Anomaly: null, sentence, [], size.Operations, size.UnknownOperations);
}
