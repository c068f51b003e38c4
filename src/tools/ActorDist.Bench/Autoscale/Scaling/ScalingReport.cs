using System.Text.Json;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>The output of <c>lab bench-scaling</c>.</summary>
internal sealed class ScalingReport(BenchMachine machine, IReadOnlyList<ScalingRow> rows)
{
    public string ToJson() =>
        JsonSerializer.Serialize(new { Machine = machine, Rows = rows.Select(WithRatios) }, JsonSerializerOptions.Web);

    public void Print()
    {
        Console.WriteLine(machine);
        var baselines = rows.Skip(1).ToList();
        var table = new MarkdownTable(
        [
            "system", "requests/s", .. baselines.Select(baseline => $"/ {baseline.System}"), "p50 ms", "p99 ms", "server CPU us",
            "on the busiest", "operations per request", "disk KiB per request", "private MiB", "not done",
        ]);
        foreach (var row in rows)
        {
            var median = row.Median;
            table.Add(
            [
                row.System,
                Cells.Count(median.OpsPerSecond),
                .. baselines.Select(baseline => Cells.Ratio(row.RatioTo(baseline))),
                Cells.Milliseconds(median.P50Ms),
                Cells.Milliseconds(median.P99Ms),
                Cells.Count(median.ServerCpuMicrosPerOp),
                Cells.Count(row.BusiestCpuMicros),
                Cells.Hundredths(row.OperationsPerRequest),
                Cells.Kibibytes(row.DiskBytesPerRequest),
                row.PrivateBytes is { } bytes ? Cells.Mebibytes(bytes) : Cells.Nothing,
                Cells.Count(median.Failed + median.Unknown),
            ]);
        }

        table.Print();
    }

    private ScalingRow WithRatios(ScalingRow row) =>
        row with { Ratios = rows.ToDictionary(baseline => baseline.System, row.RatioTo, StringComparer.Ordinal) };
}
