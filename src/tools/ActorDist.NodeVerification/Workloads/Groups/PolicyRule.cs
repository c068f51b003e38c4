namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>A policy's definition. Percentages follow Otter, steps follow AWS, and target tracking follows Kubernetes' HPA.</summary>
/// <param name="Kind">The field of the policy's JSON that holds the adjustment.</param>
/// <param name="Amount">The change, percentage or size. For target tracking, a negative amount allows scale-in.</param>
/// <param name="Cooldown">In seconds.</param>
internal sealed record PolicyRule(string Kind, int Amount, int Cooldown = 0)
{
    public const string Change = "change", Percent = "changePercent", Exact = "desiredCapacity";
    public const string Steps = "steps", Tracking = "targetTracking";

    /// <summary>The target of the metric, and the bounds of the steps and of the tolerance.</summary>
    public const int Target = 100, Low = 70, High = 130;

    /// <summary>The time of a scheduled run, or of a cron schedule's first run after the client saved it.</summary>
    public double? Due { get; init; }

    public bool EveryMinute { get; init; }

    /// <summary>The size that the policy asks for, before the group's limits apply.</summary>
    public int Wanted(int size, int serving, int metric) => Kind switch
    {
        Change => size + Amount,
        Percent => size + PercentOf(size, Amount),
        Exact => Amount,
        Steps => metric < Low ? size + Amount : metric >= High ? size - Amount : size,
        _ when serving == 0 => Math.Max(size, 1),
        _ when metric > High => Math.Max(size, PercentOf(serving, metric)),
        _ => metric < Low && Amount < 0 ? Math.Min(size, PercentOf(serving, metric)) : size,
    };

    /// <summary>Rounds away from zero.</summary>
    private static int PercentOf(int size, int percent) => ((size * percent) + (99 * Math.Sign(percent))) / 100;
}
