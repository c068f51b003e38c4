using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Checkers.Porcupine;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Verification.Linearizability.Zones;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Checkers;

/// <summary><c>lab bench-judge</c>.</summary>
internal static class BenchCheckerCommand
{
    private const string MadeHistory = "one register, every write a new value";
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    private static readonly Option<DirectoryInfo?> Corpora = new("--corpora")
    {
        Description = "A folder with Porcupine's test data (jepsen/etcd_*.log, kv/c*.txt). Default: only a generated history.",
    };

    private static readonly Option<DirectoryInfo?> Porcupine = new("--porcupine")
    {
        Description = "A checkout of github.com/anishathalye/porcupine to build and run on the same logs.",
    };

    private static readonly Option<string> Go = new("--go")
    {
        Description = "The go command that builds Porcupine (Debian: golang-go).",
        DefaultValueFactory = _ => "go",
    };

    private static readonly Option<int> Operations = Number("--operations", "The number of operations in the generated history.", 100_000, 100, 1_000_000);
    private static readonly Option<int> Runs = Number("--runs", "The number of measured runs, after one warm-up run.", 21, 1, 100);
    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON instead of a table." };

    /// <summary>Builds the command.</summary>
    public static Command Create() => new Command(
        "bench-judge",
        "Measure the checkers. Runs the linearizability search on Porcupine's logs, and the unique-writes checker on a generated "
        + "history. Exit code 3: a verdict was unknown, Porcupine disagreed, or the generated history was rejected. "
        + "Example: bench.sh judge --corpora porcupine/test_data --porcupine porcupine")
    {
        Corpora, Porcupine, Go, Operations, Runs, Json,
    }.WithAction(RunAsync);

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var machine = BenchMachine.Here();
        var timeline = new BenchTimeline();
        timeline.Say(machine.ToString());
        var runs = parsed.GetValue(Runs);
        var timer = new CheckerTimer(runs, cancellation);
        var rows = new List<CheckerRow>();
        if (parsed.GetValue(Corpora) is { } folder)
        {
            using var porcupine = parsed.GetValue(Porcupine) is { } checkout
                ? await PorcupineChecker.BuildAsync(checkout, parsed.GetValue(Go)!, cancellation)
                : null;
            foreach (var logs in RecordedLogs.In(folder))
            {
                timeline.Say(logs.Name);
                rows.AddRange(logs.Measure(timer, cancellation));
                if (porcupine is not null)
                    rows.Add(await porcupine.MeasureAsync(logs, runs, cancellation));
            }
        }

        timeline.Say(MadeHistory);
        var made = AtomicRegister.History(seed: 7, parsed.GetValue(Operations));
        var zones = new ZoneJudge();
        var byZones = timer.Measure(MadeHistory, "ActorDist, zones", made.Count, () => [zones.Judge(made).Verdict]);
        rows.Add(byZones);
        if (parsed.GetValue(Json))
            Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Judged = rows }, Format));
        else
            Print(machine, rows);
        var isAgreed = rows.GroupBy(row => row.Histories, StringComparer.Ordinal).All(judged => judged.DistinctBy(row => row.Held).Count() == 1);
        return isAgreed && byZones.Held == 1 && rows.TrueForAll(row => row.Unknown == 0) ? CommandAction.Done : CommandAction.NotClean;
    }

    private static void Print(BenchMachine machine, List<CheckerRow> rows)
    {
        Console.WriteLine(machine);
        var table = new MarkdownTable("judged", "judge", "histories", "operations", "held", "violated", "unknown", "p50 ms", "max ms", "MiB allocated");
        foreach (var row in rows)
        {
            table.Add(
                row.Histories, row.Judge, Cells.Count(row.Count), Cells.Count(row.Operations), Cells.Count(row.Held), Cells.Count(row.Violated),
                Cells.Count(row.Unknown), Cells.Milliseconds(row.P50Ms), Cells.Milliseconds(row.MaxMs), Cells.Count(row.Mebibytes));
        }

        table.Print();
    }
}
