using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;

namespace ActorDist.Bench.Transactions;

/// <summary><c>lab bench-transactions</c>.</summary>
internal static class BenchTransactionsCommand
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var seconds = BoundedOption.Number("--seconds", "Seconds to measure each workload.", 5, 1, 600);
        var warmUp = BoundedOption.Number("--warm-up", "Seconds of warm-up.", 40, 1, 600);
        var keys = BenchKeys.CountOption();
        var rounds = BoundedOption.Number("--rounds", "Alternating measurements per workload and system. Results are medians.", 1, 1, 99);
        var system = new Option<string>("--system")
        {
            Description = $"{SystemNames.Ours}, {SystemNames.Etcd} or {SystemNames.Both}.",
            DefaultValueFactory = _ => SystemNames.Both,
        };
        system.AcceptOnlyFromAmong(SystemNames.Ours, SystemNames.Etcd, SystemNames.Both);
        var set = new Option<string[]>("--set") { Description = "Override a node setting, as path=value. Repeatable.", DefaultValueFactory = _ => [] };
        var only = new Option<string[]>("--only") { Description = "Run only this workload, named as in the table. Repeatable." };
        only.AcceptOnlyFromAmong([.. TransactionWorkload.All.Select(workload => workload.Title)]);
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-transactions",
            "Compare transactions with etcd. Uses 1, 2 and 5 keys, with and without contention, on three durable members with TLS. "
            + "Exit code 0: success, 3: transactions failed. Example: bench.sh transactions --rounds 3")
        {
            seconds, warmUp, keys, rounds, system, set, only, json,
        }.WithAction((parsed, cancellation) => RunAsync(
            new BenchOptions(
                new LoadOptions(
                    parsed.GetValue(keys), TimeSpan.FromSeconds(parsed.GetValue(warmUp)), TimeSpan.FromSeconds(parsed.GetValue(seconds))),
                parsed.GetValue(rounds),
                parsed.GetRequiredValue(system) is var name && string.Equals(name, SystemNames.Both, StringComparison.Ordinal)
                    ? [SystemNames.Ours, SystemNames.Etcd]
                    : [name],
                LeaderOnly: false,
                "production",
                parsed.GetRequiredValue(set)),
            parsed.GetValue(only) is [_, ..] titles
                ? [.. TransactionWorkload.All.Where(workload => titles.Contains(workload.Title, StringComparer.Ordinal))]
                : TransactionWorkload.All,
            parsed.GetValue(json),
            cancellation));
    }

    private static async Task<int> RunAsync(BenchOptions options, IReadOnlyList<TransactionWorkload> workloads, bool json, CancellationToken cancellation)
    {
        var timeline = new BenchTimeline();
        var systems = new SystemSource(options, timeline);
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());
        var measured = await systems.InTurns().MeasureAsync(
            workloads, (system, progress) => new TransactionRun(system, options.Load, progress), cancellation);
        TransactionRow[] rows = [.. workloads.Select(RowOf)];
        if (json)
            Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Transactions = rows }, Format));
        else
            Print(machine, options, rows);
        return measured.All(windows => windows.All(window => window.IsClean)) ? CommandAction.Done : CommandAction.NotClean;

        TransactionRow RowOf(TransactionWorkload workload) => new(workload, Of(SystemNames.Ours, workload), Of(SystemNames.Etcd, workload))
        {
            EtcdIdempotent = Of(SystemNames.Etcd, workload.Keyed()),
        };

        Measurement? Of(string system, TransactionWorkload workload) => Measurement.MedianOrNull([.. measured[(system, workload)]]);
    }

    private static void Print(BenchMachine machine, BenchOptions options, IReadOnlyList<TransactionRow> rows)
    {
        Console.WriteLine($"{machine}; shared by clients and members");
        var table = new MarkdownTable(
            "transactions",
            "ActorDist /s", "p50 ms", "p99 ms", "CPU us", "driver's",
            "etcd /s", "p50 ms", "p99 ms", "CPU us", "driver's", "ratio",
            $"{SystemNames.EtcdIdempotent} /s", "ratio",
            "register ops");
        foreach (var row in rows)
        {
            table.Add(
            [
                row.Workload.Title,
                .. MeasurementText.Figures(row.Ours),
                .. MeasurementText.Figures(row.Etcd),
                Cells.Ratio(row.Ratio),
                MeasurementText.Rate(row.EtcdIdempotent),
                Cells.Ratio(row.RatioToIdempotent),
                Cells.Hundredths(row.Ours?.RegisterOperationsPerRequest),
            ]);
        }

        table.Print();
        Console.WriteLine(MeasurementText.Conditions(options));
        foreach (var row in rows)
        {
            MeasurementText.WriteWarnings(Console.Out, SystemNames.Ours, row.Workload, row.Ours);
            MeasurementText.WriteWarnings(Console.Out, SystemNames.Etcd, row.Workload, row.Etcd);
            MeasurementText.WriteWarnings(Console.Out, SystemNames.EtcdIdempotent, row.Workload, row.EtcdIdempotent);
        }
    }
}
