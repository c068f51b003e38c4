namespace ActorDist.Bench.Registers.Loads;

/// <summary>One workload on one system, measured once or as the medians of several rounds.</summary>
/// <param name="OpsPerSecond">Successful operations per second.</param>
/// <param name="P50Ms">Median latency in milliseconds.</param>
/// <param name="P99Ms">99th percentile of the latency in milliseconds.</param>
/// <param name="ServerCpuMicrosPerOp">CPU time of all members together for one operation, in microseconds.</param>
/// <param name="DriverCpuMicrosPerOp">The same for the client process.</param>
/// <param name="Failed">Definite failures, including the warm-up.</param>
/// <param name="Unknown">Unknown outcomes, including the warm-up.</param>
/// <param name="FirstError">The first error, if any.</param>
internal sealed record Measurement(
    double OpsPerSecond,
    double P50Ms,
    double P99Ms,
    double ServerCpuMicrosPerOp,
    double DriverCpuMicrosPerOp,
    long Failed,
    long Unknown,
    string? FirstError)
{
    /// <summary>Whether every operation was done.</summary>
    public bool IsClean => Failed + Unknown == 0;

    /// <summary>The trend of the rounds, or null if there were too few to tell.</summary>
    public Trend? Trend { get; init; }

    /// <summary>The nodes' register operations per successful request, if they were counted.</summary>
    public double? RegisterOperationsPerRequest { get; init; }

    /// <summary>Runs one window and summarizes it, with the register operations that the members ran meanwhile.</summary>
    public static async Task<Measurement> TakeAsync(
        IReadOnlyList<ISystemMember> members, Func<Task<LoadMeter>> run, TimeSpan window, CancellationToken cancellation)
    {
        var before = await RegisterOperations.CountAsync(members, cancellation);
        var meter = await run();
        var after = await RegisterOperations.CountAsync(members, cancellation);
        var perRequest = meter.Done == 0 ? null : (after - before) / meter.Done;
        return Of(meter, window) with { RegisterOperationsPerRequest = perRequest };
    }

    /// <summary>Summarizes one window.</summary>
    public static Measurement Of(LoadMeter meter, TimeSpan window) => new(
        meter.InWindow / window.TotalSeconds,
        meter.LatencyMilliseconds(50),
        meter.LatencyMilliseconds(99),
        meter.InWindow == 0 ? 0 : meter.ServerCpu.TotalMicroseconds / meter.InWindow,
        meter.InWindow == 0 ? 0 : meter.DriverCpu.TotalMicroseconds / meter.InWindow,
        meter.Failed,
        meter.Unknown,
        meter.FirstError);

    /// <summary>Takes the median of each metric and sums the errors.</summary>
    /// <param name="rounds">At least one, in the order in which they ran.</param>
    public static Measurement MedianOf(IReadOnlyCollection<Measurement> rounds) => new(
        Median(rounds.Select(round => round.OpsPerSecond)),
        Median(rounds.Select(round => round.P50Ms)),
        Median(rounds.Select(round => round.P99Ms)),
        Median(rounds.Select(round => round.ServerCpuMicrosPerOp)),
        Median(rounds.Select(round => round.DriverCpuMicrosPerOp)),
        rounds.Sum(round => round.Failed),
        rounds.Sum(round => round.Unknown),
        rounds.Select(round => round.FirstError).FirstOrDefault(error => error is not null))
    {
        Trend = TrendRule.Of([.. rounds.Select(round => round.OpsPerSecond)]),
        RegisterOperationsPerRequest = MedianOperations(rounds),
    };

    /// <summary>As <see cref="MedianOf"/>, but null for a system that did not run.</summary>
    public static Measurement? MedianOrNull(IReadOnlyCollection<Measurement> rounds) => rounds.Count == 0 ? null : MedianOf(rounds);

    /// <summary>This throughput divided by the baseline's, or null if either is missing or zero.</summary>
    public double? RatioTo(Measurement? baseline) =>
        OpsPerSecond > 0 && baseline is { OpsPerSecond: > 0 } ? OpsPerSecond / baseline.OpsPerSecond : null;

    internal static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        var middle = sorted.Length / 2;
        return sorted.Length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    private static double? MedianOperations(IEnumerable<Measurement> rounds)
    {
        var counted = rounds.Select(round => round.RegisterOperationsPerRequest).OfType<double>().ToList();
        return counted.Count == 0 ? null : Median(counted);
    }
}
