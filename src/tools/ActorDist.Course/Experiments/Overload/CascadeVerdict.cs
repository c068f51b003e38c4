using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Overload;

/// <summary>Compares the same rising load with admission control on and off.</summary>
internal static class CascadeVerdict
{
    /// <summary>No single window may fall below this share of the capacity.</summary>
    public const double Collapsed = 0.25;

    /// <summary>The share of the capacity that must remain at the highest load. The clients use the same CPUs as the nodes.</summary>
    private const double Enough = 0.5;

    private const double LeastOverload = 2;
    private const double LeastAnswered = 0.95;
    private const double MostP99Ms = 1000;
    private const double MostP99MsInOneWindow = 2000;
    private const double MostMemoryGrowth = 2;

    private static double Highest => LoadRampResult.Steps[^1];

    /// <param name="on">The measurements with admission control.</param>
    /// <param name="off">The measurements without it.</param>
    /// <param name="killProblem">What went wrong when a node was killed during a burst, or null.</param>
    public static Finding Of(LoadRampResult on, LoadRampResult off, string? killProblem = null)
    {
        var with = on.ShareAt(Highest);
        var without = off.ShareAt(Highest);
        double[] figures = [on.Capacity, 100 * on.Overload, 100 * with, P99Of(on), on.ResidentMiB.After, 100 * without];
        var counts = OverloadCounts.Names.Zip(figures, (name, value) => (name, (long)Math.Round(value))).ToArray();
        var seen = $"At {on.Overload:0.0} times the capacity, goodput was {100 * with:0}% of it with admission control "
            + $"and {100 * without:0}% without.";
        if (with < Enough)
            return Finding.Violated(seen, counts);

        if ((killProblem ?? ProblemOf(on)) is { } problem)
            return Finding.Violated($"With admission control, {problem}.", counts);

        // Admission control must withstand a large overload, but a collapse counts under any overload.
        var offeredEnough = on.Overload >= LeastOverload && off.Overload > 1;
        if (!offeredEnough || without >= Collapsed)
            return Finding.Unknown($"The clients could not overload the nodes. {seen}", counts);

        return Finding.Held(counts) with { Summary = seen };
    }

    private static double P99Of(LoadRampResult ramp) => ramp.MedianAt(Highest, window => window.P99Ms ?? double.PositiveInfinity);

    private static string? ProblemOf(LoadRampResult ramp)
    {
        var leastShare = ramp.Windows.Min(window => window.Goodput) / ramp.Capacity;
        if (leastShare < Collapsed)
            return $"goodput fell to {100 * leastShare:0}% of the capacity in one window";

        var p99 = P99Of(ramp);
        if (p99 > MostP99Ms)
            return $"accepted requests took {p99:0} ms (p99)";

        var slowest = ramp.Windows.Max(window => window.P99Ms);
        if (slowest > MostP99MsInOneWindow)
            return $"accepted requests took {slowest:0} ms (p99) in one window";

        var answered = ramp.Windows.Sum(window => window.Goodput + window.Rejected) / ramp.Windows.Sum(window => window.Offered);
        if (answered < LeastAnswered)
            return $"only {100 * answered:0}% of the requests were executed or rejected";

        if (!ramp.After.IsNormal)
            return "service was not normal 5 s after the burst";

        if (ramp.ResidentMiB.After > MostMemoryGrowth * ramp.ResidentMiB.Before)
            return $"a node grew from {ramp.ResidentMiB.Before} to {ramp.ResidentMiB.After} MiB in the burst";

        return null;
    }
}
