using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using ActorDist.Core.Transactions;
using ActorDist.Course.Experiments.Clocks;
using ActorDist.Course.Experiments.Consensus;
using ActorDist.Course.Experiments.Crdts;
using ActorDist.Course.Experiments.FailureDetection;
using ActorDist.Course.Experiments.Mailboxes;
using ActorDist.Course.Experiments.Membership;
using ActorDist.Course.Experiments.Network;
using ActorDist.Course.Experiments.Overload;
using ActorDist.Course.Experiments.Ownership;
using ActorDist.Course.Experiments.Partitioning;
using ActorDist.Course.Experiments.Quorum;
using ActorDist.Course.Experiments.Scaling;
using ActorDist.Course.Experiments.Stores;
using ActorDist.Course.Experiments.Transactions;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Links;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Workloads.Streams;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments;

/// <summary><c>lab run NAME</c>, <c>lab list</c>, and each experiment as a command of its own.</summary>
internal static class ExperimentCommand
{
    private const int ExitViolated = 1;
    private const int ExitUnknown = 3;

    /// <summary>All experiments, in display order.</summary>
    public static IReadOnlyList<IExperiment> Experiments { get; } =
    [
        new Fallacies(),
        new CapTheorem(),
        new SessionGuarantees(),
        new LostUpdate(),
        new OneOfThree(),
        new SerializableRead(),
        new FolderPutBack(),
        new Blackout(),
        new FilledDisk(),
        new LateRetry(),
        new StaleRead(),
        new Reorder(),
        new LastWriteWinsLoss(),
        new VectorClocks(),
        new ClockSkew(),
        new QuorumMajority(),
        new MachinesReplaced(),
        new DoubleExecution(),
        new RemoveTwo(),
        new RealServers(),
        new PartitionOfASet(),
        new Bridge(),
        new PartitionExperiment(first: 3),
        new PartitionExperiment(first: 2),
        new PartitionExperiment(first: 3, oneWay: true),
        new Flapping(),
        new SecondCluster(),
        new LeftWhileJoining(),
        new WelcomeLost(),
        new SlowIsDead(),
        new BusyMachine(),
        new RebalanceUnderLoad(),
        new DuellingProposers(),
        new CounterAgainstRegister(),
        new SetMerge(),
        new ShoppingCart(),
        new DuplicatedOperations(),
        new LongOutage(),
        new WorkloadUnderFaults(
            "streams",
            "If its node dies, an event watcher resumes on another node. It receives every event once and in order, or an explicit gap.",
            "Each event carries a position, and the watcher resumes after the last one that it got. A node reports the events that "
            + "it no longer has as a gap.",
            place => new StreamClients(place)),
        new PhiThresholds(),
        new EventLoop(),
        new Cascade(),
        .. TransactionExperiments.All,
    ];

    private static readonly Option<string?> World = new Option<string?>("--world")
    {
        Description = $"{Worlds.Simulated}: in this process, without a node. {Worlds.Processes}: links are broken by the nodes' fault switch. "
            + $"{Worlds.Namespaces}: each node has its own network namespace, and links are cut by iptables; this requires root, with ip and iptables "
            + "installed. The default is the first world that `lab list` shows for the experiment.",
    }.AcceptOnlyFromAmong(Worlds.All);

    private static readonly Option<bool> Keep = new("--keep") { Description = "Keep the nodes' logs and data, whatever the verdict." };
    private static readonly Option<int> Seed = BoundedOption.Number("--seed", "The random seed. It does not fix the timing of real processes.", 1, 0, int.MaxValue);

    private static readonly Option<int?> Nodes = new("--nodes")
    {
        Description = "Use more nodes, if the experiment allows it.",
    };

    private static readonly Option<int> Seconds = BoundedOption.Number(
        "--seconds", "Repeat with new seeds for this long, or until the claim does not hold.", 0, 0, 86_400);

    private static readonly Option<string?> Level = new Option<string?>("--isolation")
    {
        Description = $"For isolation experiments, run only this level: {string.Join(", ", IsolationLevels.Names)}.",
    }.AcceptOnlyFromAmong([.. IsolationLevels.Names]);

    private static readonly Option<DirectoryInfo?> Report = new("--report")
    {
        Description = "Directory for the last run's histories, verdicts and report.html (default: actordist-runs/NAME-TIME in the "
            + "temporary directory).",
    };

    private static readonly Option<bool> Json = new("--json") { Description = "Print only the report, as one JSON object." };

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Builds the commands.</summary>
    public static IEnumerable<Command> Create()
    {
        var name = new Argument<string>("name") { Description = "The experiment's name, from `lab list`." };
        name.AcceptOnlyFromAmong([.. Experiments.Select(experiment => experiment.Name)]);
        yield return new Command("run", "Run one experiment. Exit code 0: its claim held, 1: it did not, 3: unknown.")
        {
            name, World, Level, Seed, Nodes, Seconds, Report, Keep, Json,
        }.WithAction((parsed, cancellation) => RunAsync(
            Experiments.Single(experiment => string.Equals(experiment.Name, parsed.GetValue(name), StringComparison.Ordinal)), parsed, cancellation));
        yield return new Command("list", "List the experiments with their worlds and claims.").WithAction((_, _) =>
        {
            foreach (var experiment in Experiments)
                Console.WriteLine($"{experiment.Name,-22} {string.Join('|', SupportedWorlds.Of(experiment)),-20} {experiment.Claim}");
            return Task.FromResult(CommandAction.Done);
        });
        foreach (var experiment in Experiments)
        {
            yield return new Command(experiment.Name, experiment.Claim) { World, Level, Seed, Nodes, Seconds, Report, Keep, Json }
                .WithAction((parsed, cancellation) => RunAsync(experiment, parsed, cancellation));
        }
    }

    private static async Task<int> RunAsync(IExperiment experiment, ParseResult parsed, CancellationToken cancellation)
    {
        if (parsed.GetValue(Level) is { } level)
        {
            if (experiment is not IIsolationExperiment isolated)
            {
                await Console.Error.WriteLineAsync($"error: {experiment.Name} does not take an isolation level");
                return CommandAction.BadUsage;
            }

            experiment = isolated.At(IsolationLevels.Parse(level));
        }

        var worlds = SupportedWorlds.Of(experiment);
        var world = parsed.GetValue(World) ?? worlds[0];
        if (!worlds.Contains(world, StringComparer.Ordinal))
        {
            await Console.Error.WriteLineAsync($"error: {experiment.Name} runs in {string.Join(" or ", worlds)}, not in {world}");
            return CommandAction.BadUsage;
        }

        if (string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal) && !OwnNamespace.IsEntered)
            return await OwnNamespace.RunAgainAsync(cancellation);

        if (world is Worlds.Processes && experiment is ISimulatedExperiment { OnProcesses: { } real })
            experiment = real;
        var nodes = parsed.GetValue(Nodes);
        if (nodes is { } asked && Refusal(experiment, asked) is { } refusal)
        {
            await Console.Error.WriteLineAsync($"error: {refusal}");
            return CommandAction.BadUsage;
        }

        var (clock, last) = (Stopwatch.StartNew(), TimeSpan.FromSeconds(parsed.GetValue(Seconds)));
        for (var (run, seed) = (1, parsed.GetValue(Seed)); ; run++, seed++)
        {
            var verdict = await RunAsync(experiment, world, seed, nodes, run, parsed, cancellation);
            if (cancellation.IsCancellationRequested)
                return CommandAction.Cancelled;
            if (verdict != Verdict.Held || clock.Elapsed >= last || seed == int.MaxValue)
                return verdict switch { Verdict.Held => CommandAction.Done, Verdict.Violated => ExitViolated, _ => ExitUnknown };
        }
    }

    private static string? Refusal(IExperiment experiment, int nodes)
    {
        if (experiment is not IClusterExperiment onCluster)
            return $"{experiment.Name} has no nodes";
        var own = onCluster.Cluster.Nodes.Count;
        return nodes > NodeSpec.MaxNodes ? $"--nodes must be at most {NodeSpec.MaxNodes}, but is {nodes}"
            : nodes < own ? $"{experiment.Name} requires at least {own} nodes, but --nodes is {nodes}"
            : nodes > own && !onCluster.TakesMoreNodes ? $"{experiment.Name} requires exactly {own} nodes, but --nodes is {nodes}"
            : null;
    }

    private static async Task<Verdict> RunAsync(
        IExperiment experiment, string world, int seed, int? nodes, int run, ParseResult parsed, CancellationToken cancellation)
    {
        var timeline = new DemoTimeline(silent: parsed.GetValue(Json));
        timeline.Title($"{experiment.Name}: {experiment.Claim}");
        var folder = new RunFolder(parsed.GetValue(Report)?.FullName
            ?? Path.Combine(Path.GetTempPath(), "actordist-runs", $"{experiment.Name}-{DateTimeOffset.UtcNow:yyyyMMdd-HHmmss-fff}"));
        var runs = new ExperimentRun(experiment, world, seed, timeline)
        {
            Nodes = nodes,
            Keep = parsed.GetValue(Keep),
            Options = parsed.GetValue(Level) is { } level ? $" --isolation {level}" : "",
        };
        runs.Recorder.Say("seed", run == 1 ? $"{seed}" : $"{seed}, run {run}");
        var finding = await runs.RunAsync(folder, cancellation);
        timeline.Verdict(finding.Verdict, finding.Reason);
        timeline.Event("report", folder.Report);
        Console.WriteLine(JsonSerializer.Serialize(
            new
            {
                Experiment = experiment.Name,
                experiment.Claim,
                World = world,
                Seed = seed,
                Run = run,
                Verdict = finding.Verdict.ToString().ToLowerInvariant(),
                finding.Reason,
                finding.Counts,
                folder.Report,
            },
            Format));
        return finding.Verdict;
    }
}
