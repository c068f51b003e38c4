using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Reports;

/// <summary>One model on the map.</summary>
/// <param name="Verdict">Held, violated or unknown.</param>
/// <param name="Why">A one-sentence explanation.</param>
/// <param name="IsImplied">Whether the verdict was inferred from another model.</param>
internal sealed record ModelCell(Verdict Verdict, string Why, bool IsImplied);
