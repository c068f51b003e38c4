using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Curves;

/// <summary><c>lab bench-curves</c>.</summary>
internal static class BenchCurvesCommand
{
    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var upTo = BoundedOption.Number("--up-to", "The largest number of registers, objects, groups, locks and elements.", 100_000, 1000, 1_000_000);
        var seconds = BoundedOption.Number("--seconds", "Seconds per measurement.", 1, 1, 600);
        var rounds = BoundedOption.Number("--rounds", "Measurements per size. Results are medians.", 5, 1, 99);
        var warmUp = BoundedOption.Number("--warm-up", "Seconds of warm-up per three nodes.", 15, 0, 600);
        var only = new Option<string[]>("--only") { Description = "Measure only this curve. Repeatable.", DefaultValueFactory = _ => [] };
        only.AcceptOnlyFromAmong([.. Curve.All.Select(curve => curve.Name)]);
        var svg = new Option<string?>("--svg") { Description = "Write a chart of the curves to this SVG file." };
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-curves",
            "Measure CPU time per operation by key count, node count and value size. Uses 64 clients. Exit code 0: success, "
            + "3: operations failed. Example: bench.sh curves --only registers --up-to 1000000 --svg curves.svg")
        {
            upTo, seconds, rounds, warmUp, only, svg, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var (timeline, machine, names) = (new BenchTimeline(), BenchMachine.Here(), parsed.GetRequiredValue(only));
            var load = new LoadOptions(parsed.GetValue(upTo), TimeSpan.FromSeconds(parsed.GetValue(warmUp)), TimeSpan.FromSeconds(parsed.GetValue(seconds)));
            var run = new CurveRun(load, parsed.GetValue(rounds), timeline);
            List<CurvePoint> points = [];

            // Write the file now to fail early on a bad path, and after each curve to keep partial results.
            Draw(parsed.GetValue(svg), points);
            foreach (var curve in Curve.All.Where(curve => names.Length == 0 || names.Contains(curve.Name, StringComparer.Ordinal)))
            {
                points.AddRange(await run.RunAsync(curve, cancellation));
                Draw(parsed.GetValue(svg), points);
            }

            if (parsed.GetValue(json))
                Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Points = points }, JsonSerializerOptions.Web));
            else
                Print(machine, points);
            return points.TrueForAll(point => point.Use.IsClean) ? CommandAction.Done : CommandAction.NotClean;
        });
    }

    private static void Draw(string? file, IReadOnlyList<CurvePoint> points)
    {
        try
        {
            if (file is not null)
                File.WriteAllText(file, CurveChart.Draw(points));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new ClusterException($"--svg requires a writable file: {e.Message}", e);
        }
    }

    private static void Print(BenchMachine machine, IReadOnlyList<CurvePoint> points)
    {
        Console.WriteLine($"{machine}; shared by clients and members");
        var table = new MarkdownTable("curve", "size", "ops/s", "p50 ms", "p99 ms", "CPU us/op", "CPU us per creation", "MiB a node");
        foreach (var (curve, operation, size, use, making, memory) in points)
        {
            table.Add(
                $"{curve}: {operation}", Cells.Count(size), Cells.Count(use.OpsPerSecond) + (use.IsClean ? "" : " (!)"), Cells.Milliseconds(use.P50Ms),
                Cells.Milliseconds(use.P99Ms), Cells.Count(use.ServerCpuMicrosPerOp), Cells.Count(making), Cells.Mebibytes(memory));
        }

        table.Print();
    }
}
