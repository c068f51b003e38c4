using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;

namespace ActorDist.Bench.Telemetry;

/// <summary><c>lab bench-telemetry</c>.</summary>
internal static class BenchTelemetryCommand
{
    private const string Off = "actordist.telemetry.enabled=off";
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var rounds = BoundedOption.Number("--rounds", "Alternating measurements per cluster.", 12, 1, 1000);
        var seconds = BoundedOption.Number("--seconds", "Seconds per measurement.", 3, 1, 600);
        var warmUp = BoundedOption.Number("--warm-up", "Seconds of warm-up per cluster.", 12, 1, 600);
        var clients = BoundedOption.Number("--clients", "The number of concurrent clients.", 16, 1, 1000);
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-telemetry",
            "Measure the overhead of telemetry. Alternates between two clusters of three durable nodes, with and without telemetry. "
            + "Exit code 3: a request failed. Example: bench.sh telemetry --rounds 20")
        {
            rounds, seconds, warmUp, clients, json,
        }.WithAction((parsed, cancellation) => RunAsync(
            parsed.GetValue(rounds),
            TimeSpan.FromSeconds(parsed.GetValue(seconds)),
            TimeSpan.FromSeconds(parsed.GetValue(warmUp)),
            parsed.GetValue(clients),
            parsed.GetValue(json),
            cancellation));
    }

    private static async Task<int> RunAsync(
        int rounds, TimeSpan window, TimeSpan warmUp, int clients, bool json, CancellationToken cancellation)
    {
        var timeline = new BenchTimeline();
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());
        await using NodeSystem with = new("production", []), without = new("production", [Off]);
        var (on, off) = (new List<RequestSample>(), new List<RequestSample>());
        await timeline.ShowAsync("telemetry", async progress =>
        {
            foreach (var system in (NodeSystem[])[with, without])
            {
                progress.Report("starting 3 nodes");
                await system.StartAsync(progress, cancellation);
            }

            using RequestWindow measuredOn = new(with.Members, clients), measuredOff = new(without.Members, clients);
            foreach (var one in (RequestWindow[])[measuredOn, measuredOff])
            {
                progress.Report("warming up");
                await one.MeasureAsync(warmUp, cancellation);
            }

            for (var round = 0; round < rounds; round++)
            {
                progress.Report($"round {round + 1} of {rounds}");
                // Alternate the order, so that neither cluster always runs first.
                (RequestWindow Window, List<RequestSample> Samples)[] turns = [(measuredOn, on), (measuredOff, off)];
                foreach (var (one, samples) in round % 2 == 0 ? turns : turns.Reverse())
                    samples.Add(await one.MeasureAsync(window, cancellation));
            }

            return true;
        });

        var result = new
        {
            Machine = machine,
            Rounds = rounds,
            On = Median(on),
            Off = Median(off),
            ThroughputRatio = Measurement.Median(on.Zip(off, (a, b) => a.PerSecond / b.PerSecond)),
            ProcessorRatio = Measurement.Median(on.Zip(off, (a, b) => a.ProcessorMicroseconds / b.ProcessorMicroseconds)),
        };
        if (json)
        {
            Console.WriteLine(JsonSerializer.Serialize(result, Format));
        }
        else
        {
            Console.WriteLine($"{machine}; shared by clients and six nodes");
            var table = new MarkdownTable($"scaling requests, {clients} clients", "requests/s", "CPU us/request");
            table.Add("telemetry on", Cells.Count(result.On.PerSecond), Cells.Count(result.On.ProcessorMicroseconds));
            table.Add("telemetry off", Cells.Count(result.Off.PerSecond), Cells.Count(result.Off.ProcessorMicroseconds));
            table.Add("on / off, median", Percent(result.ThroughputRatio), Percent(result.ProcessorRatio));
            table.Print();
        }

        var failed = on.Concat(off).FirstOrDefault(sample => sample.Failed > 0);
        if (failed is not null)
            Console.Error.WriteLine($"Requests failed: {failed.FirstError}");
        return failed is null ? CommandAction.Done : CommandAction.NotClean;
    }

    private static RequestSample Median(List<RequestSample> samples) => new(
        Measurement.Median(samples.Select(sample => sample.PerSecond)), Measurement.Median(samples.Select(sample => sample.ProcessorMicroseconds)), 0, null);

    private static string Percent(double ratio) => string.Create(CultureInfo.InvariantCulture, $"{(ratio - 1) * 100:+0.0;-0.0} %");
}
