using ActorDist.Harness.Verdicts;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The summary of one soak round.</summary>
/// <param name="Round">Its number, from 1.</param>
/// <param name="Seed">Its seed.</param>
/// <param name="Workloads">Its workloads.</param>
/// <param name="Faults">Faults with an observed effect.</param>
/// <param name="NotMade">Faults that could not be injected.</param>
/// <param name="Ok">Operations answered.</param>
/// <param name="Failed">Operations certainly not done.</param>
/// <param name="Unknown">Operations of unknown outcome.</param>
/// <param name="ProgressMs">Milliseconds from healing until every workload succeeded, or null if one never did.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Reason">The explanation, or null if the round passed.</param>
internal sealed record SoakRow(
    int Round,
    int Seed,
    IReadOnlyList<string> Workloads,
    int Faults,
    int NotMade,
    int Ok,
    int Failed,
    int Unknown,
    long? ProgressMs,
    Verdict Verdict,
    string? Reason)
{
    /// <summary>Summarizes a round's result.</summary>
    public static SoakRow Of(int round, RoundResult result)
    {
        var (verdict, reason) = result.Decide();
        return new SoakRow(
            round,
            result.Plan.Seed,
            result.Plan.Workloads,
            result.Faults.Count(fault => fault is { NotMade: null, Evidence.Count: > 0 }),
            result.Faults.Count(fault => fault.NotMade is not null),
            Count(OperationOutcome.Ok),
            Count(OperationOutcome.Failed),
            Count(OperationOutcome.Unknown),
            (long?)result.Progress?.TotalMilliseconds,
            verdict,
            reason);

        int Count(OperationOutcome outcome) => result.Workloads.Sum(workload => workload.Count(outcome));
    }
}
