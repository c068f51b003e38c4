namespace ActorDist.Lab.Experiments.Overload;

/// <summary>Compares the same rising load with admission control on and off.</summary>
internal static class CascadeVerdict
{
    /// <summary>The names of the counts in a finding that held.</summary>
    public static readonly string[] Figures =
        ["capacity per second", "offered in %", "goodput in %", "p99 in ms", "resident MiB", "goodput in % without admission control"];

    /// <summary>No single window may fall below this share of the capacity.</summary>
    public const double Collapsed = 0.25;

    /// <summary>The share of the capacity that must remain at the highest load. The clients use the same CPUs as the nodes.</summary>
    private const double Enough = 0.5;

    private const double LeastOverload = 2, LeastAnswered = 0.95, MostP99Ms = 1000, MostP99MsInOneWindow = 2000, MostMemoryGrowth = 2;

    public static Finding Of(LoadRampResult on, LoadRampResult off)
    {
        var highest = LoadRampResult.Steps[^1];
        var (with, without) = (on.ShareAt(highest), off.ShareAt(highest));
        var (offered, p99) = (on.Overload, on.MedianAt(highest, each => each.P99Ms ?? double.PositiveInfinity));
        var seen = $"At {offered:0.0} times the capacity, goodput was {100 * with:0}% of it with admission control and {100 * without:0}% without.";
        double[] figures = [on.Capacity, 100 * offered, 100 * with, p99, on.ResidentMiB.After, 100 * without];
        return with < Enough ? Finding.Violated(seen)
            : on.Windows.Min(each => each.Goodput) / on.Capacity is var least and < Collapsed
                ? Finding.Violated($"With admission control, goodput fell to {100 * least:0}% of the capacity in one window.")
            : p99 > MostP99Ms ? Finding.Violated($"With admission control, accepted requests took {p99:0} ms (p99).")
            : on.Windows.Max(each => each.P99Ms) is { } slowest and > MostP99MsInOneWindow
                ? Finding.Violated($"With admission control, accepted requests took {slowest:0} ms (p99) in one window.")
            : on.Windows.Sum(each => each.Goodput + each.Rejected) / on.Windows.Sum(each => each.Offered) is var answered and < LeastAnswered
                ? Finding.Violated($"With admission control, only {100 * answered:0}% of the requests were executed or rejected.")
            : !on.After.IsNormal ? Finding.Violated("With admission control, service was not normal 5 s after the burst.")
            : on.ResidentMiB.After > MostMemoryGrowth * on.ResidentMiB.Before
                ? Finding.Violated($"With admission control, a node grew from {on.ResidentMiB.Before} to {on.ResidentMiB.After} MiB in the burst.")
            : Math.Min(offered, off.Overload) < LeastOverload || without >= Collapsed ? Finding.Unknown($"The clients could not overload the nodes. {seen}")
            : Finding.Held([.. Figures.Zip(figures, (name, value) => (name, (long)Math.Round(value)))]) with { Summary = seen };
    }
}
