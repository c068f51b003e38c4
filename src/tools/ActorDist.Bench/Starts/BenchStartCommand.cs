using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;

namespace ActorDist.Bench.Starts;

/// <summary><c>lab bench-start</c>.</summary>
internal static class BenchStartCommand
{
    private const int Keys = 1000;

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var rounds = BoundedOption.Number("--rounds", "The number of clusters to start. Results are medians.", 5, 1, 99);
        var seconds = BoundedOption.Number("--seconds", "Seconds to measure cold nodes, and again warm nodes.", 10, 1, 600);
        var warmUp = BoundedOption.Number("--warm-up", "Seconds of warm-up between the two measurements.", 20, 0, 600);
        var json = new Option<bool>("--json") { Description = "Print JSON instead of text." };
        return new Command(
            "bench-start",
            "Measure start-up CPU time, and cold and warm throughput. Uses 64 clients. "
            + "Exit code 0: success, 3: puts failed. Example: bench.sh start --rounds 3")
        {
            rounds, seconds, warmUp, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var (timeline, machine) = (new BenchTimeline(), BenchMachine.Here());
            var load = new LoadOptions(Keys, TimeSpan.FromSeconds(parsed.GetValue(warmUp)), TimeSpan.FromSeconds(parsed.GetValue(seconds)));
            List<StartRun> runs = [];
            while (runs.Count < parsed.GetValue(rounds))
            {
                runs.Add(await timeline.ShowAsync("three nodes", progress => StartRun.MeasureAsync(load, progress, cancellation)));
                timeline.Say($"round {runs.Count}: {Sentence(runs[^1])}");
            }

            var median = StartRun.MedianOf(runs);
            Console.WriteLine(parsed.GetValue(json)
                ? JsonSerializer.Serialize(new { Machine = machine, Start = median }, JsonSerializerOptions.Web)
                : $"{machine}; shared by clients and members{Environment.NewLine}{Sentence(median)}");
            return median.Young.IsClean && median.Warm.IsClean ? CommandAction.Done : CommandAction.NotClean;
        });
    }

    private static string Sentence(StartRun run) =>
        $"ready after {Cells.Count(run.ReadyCpuMs)} ms of CPU time per node; {Cells.Count(run.Young.OpsPerSecond)} puts/s cold, "
        + $"{Cells.Count(run.Warm.OpsPerSecond)} warm: {Cells.Ratio(run.Young.OpsPerSecond / run.Warm.OpsPerSecond)}"
        + ((run.Young.FirstError ?? run.Warm.FirstError) is { } error ? $"  NOT CLEAN: {error}" : "");
}
