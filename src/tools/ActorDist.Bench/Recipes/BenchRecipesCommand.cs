using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Recipes.ZooKeeper;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Core.Recipes;
using ActorDist.Harness.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Recipes;

/// <summary><c>lab bench-recipes</c>.</summary>
internal static class BenchRecipesCommand
{
    private const string All = "all";
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var seconds = BoundedOption.Number("--seconds", "Seconds to measure each number of contenders.", 5, 1, 600);
        var warmUp = BoundedOption.Number("--warm-up", "Seconds of warm-up.", 40, 1, 600);
        var rounds = BoundedOption.Number("--rounds", "Measurements per system and number of contenders. Results are medians.", 1, 1, 99);
        var system = new Option<string>("--system")
        {
            Description = $"{SystemNames.Ours}, {SystemNames.Etcd}, {ZooKeeperEnsemble.Name} or {All}.",
            DefaultValueFactory = _ => All,
        };
        system.AcceptOnlyFromAmong(SystemNames.Ours, SystemNames.Etcd, ZooKeeperEnsemble.Name, All);
        var set = new Option<string[]>("--set")
        {
            Description = "Override a node setting, as path=value. Repeatable.",
            DefaultValueFactory = _ => [],
        };
        var contenders = BoundedOption.Optional("--contenders", "Also measure this many contenders, after 1 and 16.", 2, RecipeLimits.MaxContenders);
        var beside = new Option<FileInfo>("--beside") { Description = "Compare with this node executable instead of etcd and ZooKeeper." }
            .AcceptExistingOnly();
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-recipes",
            "Compare locks with etcd and ZooKeeper. 1 and 16 contenders acquire and release one lock on three durable members. "
            + "Only ZooKeeper (with Kazoo) runs without TLS. Exit code 3: a cycle failed. Example: bench.sh recipes --rounds 5")
        {
            seconds, warmUp, rounds, system, set, contenders, beside, json,
        }.WithAction((parsed, cancellation) => RunAsync(
            new BenchOptions(
                new LoadOptions(
                    BenchKeys.DefaultCount, TimeSpan.FromSeconds(parsed.GetValue(warmUp)), TimeSpan.FromSeconds(parsed.GetValue(seconds))),
                parsed.GetValue(rounds),
                parsed.GetValue(beside) is not null ? [SystemNames.Other, SystemNames.Ours]
                    : parsed.GetRequiredValue(system) is var name && string.Equals(name, All, StringComparison.Ordinal)
                    ? [SystemNames.Ours, SystemNames.Etcd, ZooKeeperEnsemble.Name]
                    : [name],
                LeaderOnly: false,
                "production",
                parsed.GetRequiredValue(set))
            {
                Beside = parsed.GetValue(beside)?.FullName,
            },
            parsed.GetValue(contenders) is { } more ? [.. LockWorkload.All.Union([new LockWorkload(more)])] : LockWorkload.All,
            parsed.GetValue(json),
            cancellation));
    }

    private static async Task<int> RunAsync(BenchOptions options, IReadOnlyList<LockWorkload> workloads, bool json, CancellationToken cancellation)
    {
        var timeline = new BenchTimeline();
        var zooKeeper = options.Systems.Contains(ZooKeeperEnsemble.Name, StringComparer.Ordinal);
        if (zooKeeper && !ZooKeeperInstallation.IsThere)
        {
            if (options.Systems.Count == 1)
                throw new ClusterException(ZooKeeperInstallation.HowToInstall);
            timeline.Say(ZooKeeperInstallation.HowToInstall);
            zooKeeper = false;
        }

        string[] others = [.. options.Systems.Where(name => !string.Equals(name, ZooKeeperEnsemble.Name, StringComparison.Ordinal))];
        var systems = new SystemSource(options with { Systems = others }, timeline);
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());
        var rows = new List<LockRow>();
        if (others.Length > 0)
        {
            var measured = await systems.InTurns().MeasureAsync(
                workloads,
                (system, _) => new LockRun(
                    system.Name,
                    [.. system.Members.Select(member => member.Address)],
                    address => string.Equals(system.Name, SystemNames.Etcd, StringComparison.Ordinal) ? new EtcdLockEndpoint(address) : new NodeLockEndpoint(address),
                    options.Load),
                cancellation);
            rows.AddRange(measured.GroupBy(windows => windows.Key.System, StringComparer.Ordinal)
                .SelectMany(system => system.Select(windows => RowOf(system.Key, windows.Key.Workload, [.. windows]))));
        }

        if (zooKeeper)
            rows.AddRange(await timeline.ShowAsync(ZooKeeperEnsemble.Name, progress => MeasureZooKeeperAsync(options, workloads, progress, cancellation)));

        if (json)
            Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Locks = rows }, Format));
        else
            Print(machine, rows);
        return rows.TrueForAll(row => row.Failed == 0) ? CommandAction.Done : CommandAction.NotClean;
    }

    private static async Task<IReadOnlyList<LockRow>> MeasureZooKeeperAsync(
        BenchOptions options, IReadOnlyList<LockWorkload> workloads, IProgress<string> progress, CancellationToken cancellation)
    {
        await using var ensemble = new ZooKeeperEnsemble();
        ensemble.Start();
        var run = new LockRun(ZooKeeperEnsemble.Name, ensemble.Members, server => new KazooLockEndpoint(server), options.Load);
        await run.PrepareAsync(cancellation);
        var rows = new List<LockRow>();
        foreach (var workload in workloads)
        {
            progress.Report(workload.Title);
            List<Measurement> windows = [];
            while (windows.Count < options.Rounds)
                windows.Add(await run.MeasureAsync(workload, options.Load.WorkloadWarmUp, cancellation));
            rows.Add(RowOf(ZooKeeperEnsemble.Name, workload, windows));
        }

        return rows;
    }

    private static LockRow RowOf(string system, LockWorkload workload, IReadOnlyCollection<Measurement> windows)
    {
        var median = Measurement.MedianOf(windows);
        return new LockRow(system, workload.Contenders, median.OpsPerSecond, median.P50Ms, median.P99Ms, median.Failed, median.FirstError);
    }

    private static void Print(BenchMachine machine, List<LockRow> rows)
    {
        Console.WriteLine($"{machine}; shared by clients and members");
        var table = new MarkdownTable("lock, acquire and release", "system", "cycles/s", "p50 ms", "p99 ms", "times etcd", "times zookeeper");
        foreach (var row in rows.OrderBy(row => row.Contenders))
        {
            table.Add(
                new LockWorkload(row.Contenders).Title, row.System, Cells.Count(row.CyclesPerSecond),
                Cells.Milliseconds(row.P50Ms), Cells.Milliseconds(row.P99Ms),
                Cells.Ratio(Times(SystemNames.Etcd)), Cells.Ratio(Times(ZooKeeperEnsemble.Name)));
            if (row.FirstError is { } error)
                Console.WriteLine($"{row.System}: {row.Failed} cycles failed: {error}");

            double? Times(string system) => rows.Find(other => other != row && other.Contenders == row.Contenders && other.CyclesPerSecond > 0
                && string.Equals(other.System, system, StringComparison.Ordinal)) is { } beside ? row.CyclesPerSecond / beside.CyclesPerSecond : null;
        }

        table.Print();
    }
}
