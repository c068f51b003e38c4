using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Transactions;

/// <summary>An anomaly in a transaction history.</summary>
/// <param name="Name">Its name in Adya and Elle, such as <c>G1a</c> or <c>G-single-item-realtime</c>.</param>
/// <param name="Sentence">The impossible reply, and why it is impossible.</param>
/// <param name="Witness">The transactions involved, in cycle order if they form one.</param>
public sealed record Anomaly(string Name, string Sentence, IReadOnlyList<WitnessOperation> Witness);
