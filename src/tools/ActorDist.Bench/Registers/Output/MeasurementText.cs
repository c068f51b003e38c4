using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers.Output;

/// <summary>The cells and notes that the register and transaction tables share.</summary>
internal static class MeasurementText
{
    /// <summary>The throughput, marked if some operations did not succeed.</summary>
    public static string Rate(Measurement? measured) =>
        Cells.Count(measured?.OpsPerSecond) + (measured is { IsClean: false } ? " (!)" : "");

    /// <summary>Throughput, p50, p99, and the CPU time of the members and of the driver.</summary>
    public static string[] Figures(Measurement? measured) =>
    [
        Rate(measured),
        Cells.Milliseconds(measured?.P50Ms),
        Cells.Milliseconds(measured?.P99Ms),
        Cells.Count(measured?.ServerCpuMicrosPerOp),
        Cells.Count(measured?.DriverCpuMicrosPerOp),
    ];

    /// <summary>States how old the data was, and whether the run was too short to show a trend.</summary>
    public static string Conditions(BenchOptions options)
    {
        var aging = $"Each of the {Cells.Count(options.Load.Keys)} keys was written {Aging.Writes} times before the warm-up.";
        if (options.Rounds >= TrendRule.MinRounds)
            return aging;

        return $"{aging} The check for a trend requires --rounds {TrendRule.MinRounds} or more.";
    }

    /// <summary>Writes a line if the measurement had errors, and one if its rounds trend.</summary>
    public static void WriteWarnings(TextWriter output, string system, IWorkload workload, Measurement? measured)
    {
        var subject = $"{system}, {workload.Title}";
        if (measured is { IsClean: false })
            output.WriteLine($"(!) {subject}: {measured.Failed} failed, {measured.Unknown} unknown. First error: {measured.FirstError}");

        if (measured?.Trend is Trend.Rising or Trend.Falling)
        {
            var direction = measured.Trend == Trend.Rising ? "rising" : "falling";
            output.WriteLine($"not steady: {subject}: the rate was still {direction}. Repeat on an idle machine, or raise --warm-up.");
        }
    }
}
