using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Transactions;

/// <summary>The result of checking a transaction history.</summary>
/// <param name="Judgement">The verdict for the requested model.</param>
/// <param name="Anomalies">One example of each anomaly found, worst first.</param>
/// <param name="Not">The weakest models that the anomalies rule out.</param>
/// <param name="AlsoNot">The stronger models that are ruled out as a result.</param>
public sealed record TransactionResult(
    Judgement Judgement, IReadOnlyList<Anomaly> Anomalies, IReadOnlyList<string> Not, IReadOnlyList<string> AlsoNot);
