using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Applies a workload's own checkers to a restored cluster.</summary>
internal static class RestoredWorkload
{
    public const string Check = "restored histories";

    /// <summary>Rewinds the history to the backup and repeats the final reads. Returns the violation, or null.</summary>
    /// <remarks>
    /// The reads follow one new <paramref name="write"/>, if given. A checker then has a write to look for even if the backup was early
    /// or partial, and so did not have to contain any.
    /// </remarks>
    public static async Task<string?> RecheckAsync(
        this ISoakWorkload workload, CheckCounts checks, long keptUntil, long lostFrom, Func<Task>? write = null)
    {
        workload.History.Rewind(keptUntil, lostFrom);
        await (write?.Invoke() ?? Task.CompletedTask);
        await workload.FinishAsync(CancellationToken.None);
        return workload.Violation(checks);
    }

    /// <summary>Checks the items in turn. Returns the first violation, or null.</summary>
    public static async Task<string?> FirstViolationAsync<T>(this IEnumerable<T> items, Func<T, Task<string?>> check)
    {
        foreach (var item in items)
        {
            if (await check(item) is { } violation)
                return violation;
        }

        return null;
    }

    /// <summary>Returns the first violation, or null. A checker that cannot decide is counted as waived.</summary>
    public static string? Violation(this ISoakWorkload workload, CheckCounts checks)
    {
        var judgements = workload.Judge().ToList();
        var undecided = judgements.Find(each => each.Verdict == Verdict.Unknown);
        Count(checks, undecided is null ? null : $"{undecided.Property}: {undecided.Sentence}");
        return judgements.Find(each => each.Verdict == Verdict.Violated)?.Sentence;
    }

    /// <summary>Counts one check of a restored history. Pass the reason if its checker could not decide.</summary>
    public static void Count(CheckCounts checks, string? undecided)
    {
        checks.Add(Check, isWaived: undecided is not null);
        if (undecided is not null)
            checks.UndecidedAfterRestore ??= undecided;
    }
}
