using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Soak.Workloads;

/// <summary>Applies a workload's own checkers to a restored cluster.</summary>
internal static class RestoredWorkload
{
    /// <summary>Rewinds the history to the backup and repeats the final reads. Returns the violation, or null.</summary>
    public static async Task<string?> RecheckAsync(this ISoakWorkload workload, long keptUntil, long lostFrom)
    {
        workload.History.Rewind(keptUntil, lostFrom);
        await workload.FinishAsync(CancellationToken.None);
        return workload.Violation();
    }

    public static string? Violation(this ISoakWorkload workload) =>
        workload.Judge().FirstOrDefault(each => each.Verdict == Verdict.Violated)?.Sentence;
}
