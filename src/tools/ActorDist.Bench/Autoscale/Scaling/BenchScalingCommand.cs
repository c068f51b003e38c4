using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Autoscale.Scaling.Postgres;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary><c>lab bench-scaling</c>.</summary>
internal static class BenchScalingCommand
{
    private const string Larger = "more members";
    private const string Other = "beside";

    private static readonly Option<int> Clients = Number("--clients", "Concurrent clients.", 64, 1, 256);
    private static readonly Option<int> Groups = Number("--groups", "Scaling groups.", 10, 1, 100_000);
    private static readonly Option<int> Stored = Number("--stored", "Requests to execute before measuring.", 0, 0, 100_000_000);
    private static readonly Option<int> Rounds = Number("--rounds", "Rounds. The table shows their medians.", 5, 1, 100);
    private static readonly Option<int> Seconds = Number("--seconds", "Length of a round, per system.", 3, 1, 600);
    private static readonly Option<int> WarmUp = Number("--warm-up", "Seconds of load before the first round, per three nodes.", 150, 0, 600);
    private static readonly Option<bool> NoCloud = new("--no-cloud") { Description = "Run without the simulated cloud and convergence." };
    private static readonly Option<bool> NoEtcd = new("--no-etcd") { Description = "Do not compare with etcd." };
    private static readonly Option<bool> NoPostgres = new("--no-postgres") { Description = "Do not compare with PostgreSQL." };
    private static readonly Option<bool> ToOwners = new("--to-owners")
    {
        Description = "On each ActorDist cluster, also measure ActorDist.Client, which sends to each shard's owner.",
    };

    private static readonly Option<bool> Json = new("--json") { Description = "Print one JSON object instead of a table." };
    private static readonly Option<string[]> Set = new("--set") { Description = "A node setting, path=value. May be repeated." };

    private static readonly Option<int?> Members = Optional(
        "--members", "Also measure so many members, three of them replicas, and compare the CPU time of the busiest.", NodeSystem.Size + 1, NodeSpec.MaxNodes);

    private static readonly Option<FileInfo> Beside = new Option<FileInfo>("--beside")
    {
        Description = "Also measure this actordist program, such as one from scripts/build-version.sh.",
    }.AcceptExistingOnly();

    private static readonly Option<FileInfo> FirstLoad = new Option<FileInfo>("--first-load")
    {
        Description = "Instead, run 'autoscale load -n 1000' with this pbm program on five fresh nodes, as cluster.sh starts them.",
    }.AcceptExistingOnly();

    public static Command Create() => new Command(
        "bench-scaling",
        "Measure scaling requests over HTTP on three durable nodes with TLS and a simulated cloud, beside the same job on etcd "
        + "and on Akka.Persistence with PostgreSQL. "
        + "Exit code 3: a request was not executed. Example: bench.sh scaling --groups 1000 --no-cloud")
    {
        Clients, Groups, Stored, Rounds, Seconds, WarmUp, Members, ToOwners, Beside, FirstLoad, NoCloud, NoEtcd, NoPostgres, Set, Json,
    }.WithAction(RunAsync);

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        if (parsed.GetValue(FirstLoad) is not null && parsed.GetValue(Members) is not null)
        {
            await Console.Error.WriteLineAsync("error: --first-load always runs five nodes, so it cannot be combined with --members.");
            return CommandAction.BadUsage;
        }

        var (timeline, machine) = (new BenchTimeline(), BenchMachine.Here());
        string[] names = parsed.GetValue(Beside) is null ? [SystemNames.Ours] : [SystemNames.Ours, Other];
        var rows = parsed.GetValue(FirstLoad) is null
            ? await MeasureWarmAsync(parsed, names, timeline, cancellation)
            : await MeasureFirstLoadAsync(parsed, names, timeline, cancellation);
        var report = new ScalingReport(machine, rows);
        if (parsed.GetValue(Json))
            Console.WriteLine(report.ToJson());
        else
            report.Print();
        return rows.All(row => row.Median.IsClean) ? CommandAction.Done : CommandAction.NotClean;
    }

    private static async Task<ScalingRow[]> MeasureWarmAsync(
        ParseResult parsed, string[] names, BenchTimeline timeline, CancellationToken cancellation)
    {
        var times = new LoadOptions(0, TimeSpan.FromSeconds(parsed.GetValue(WarmUp)), TimeSpan.FromSeconds(parsed.GetValue(Seconds)));
        var load = new ScalingLoad(parsed.GetValue(Clients), parsed.GetValue(Groups), parsed.GetValue(Stored), times.WarmUp, times.Window);
        if (parsed.GetValue(Members) is not null)
            names = [.. names, Larger];
        if (!parsed.GetValue(NoPostgres) && HasPostgres(timeline))
            names = [.. names, SystemNames.Postgres];
        if (!parsed.GetValue(NoEtcd) && HasEtcd(timeline))
            names = [.. names, SystemNames.Etcd];

        var runs = new Dictionary<string, ScalingRun>(StringComparer.Ordinal);
        var turns = new AlternatingWindows<IMeasuredSystem>(
            names, (name, settings) => CreateSystem(parsed, name, settings), times, parsed.GetValue(Rounds), timeline);
        var windows = await turns.MeasureAsync([load], (system, progress) => runs[system.Name] = Connect(system, progress), cancellation);
        return [.. names.SelectMany(name => runs[name].VariantsOf(load), (name, each) => runs[name].RowOf(each, windows[(name, each)]))];

        ScalingRun Connect(IMeasuredSystem system, IProgress<string> progress) => system switch
        {
            NodeSystem nodes => new NodeScalingRun(
                nodes, load with { WarmUp = load.WarmUp * nodes.Members.Count / NodeSystem.Size }, progress)
            {
                HasRoutingClient = parsed.GetValue(ToOwners),
                Busiest = parsed.GetValue(Members) is null ? null : new BusiestMember(nodes.Members),
            },
            PostgresSystem postgres => new PostgresScalingRun(postgres, load, progress),
            _ => new EtcdScalingRun((EtcdSystem)system, load with { WarmUp = times.WorkloadWarmUp }, progress),
        };
    }

    private static IMeasuredSystem CreateSystem(ParseResult parsed, string name, string[] settings) => name switch
    {
        SystemNames.Etcd => new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: true),
        SystemNames.Postgres => new PostgresSystem(PostgresInstallation.Find()!),
        _ => new NodeSystem("production", [.. settings, .. parsed.GetValue(Set) ?? []], ProgramOf(parsed, name))
        {
            Name = name,
            Spares = name is Larger ? parsed.GetValue(Members)!.Value - NodeSystem.Size : 0,
            Cloud = CloudOf(parsed),
        },
    };

    private static bool HasEtcd(BenchTimeline timeline) =>
        IsPresent(EtcdInstallation.Find(), EtcdInstallation.HowToInstall, timeline);

    private static bool HasPostgres(BenchTimeline timeline) =>
        IsPresent(PostgresInstallation.Find(), PostgresInstallation.HowToInstall, timeline)
        && IsPresent(PostgresInstallation.PeerProgram, PostgresInstallation.HowToBuild, timeline);

    private static bool IsPresent(string? path, string advice, BenchTimeline timeline)
    {
        if (Path.Exists(path))
            return true;

        timeline.Say(advice);
        return false;
    }

    private static async Task<ScalingRow[]> MeasureFirstLoadAsync(
        ParseResult parsed, string[] names, BenchTimeline timeline, CancellationToken cancellation)
    {
        var loads = Array.ConvertAll(names, _ => new List<Measurement>());
        for (var round = 1; round <= parsed.GetValue(Rounds); round++)
        {
            foreach (var (name, measured) in names.Zip(loads))
            {
                measured.Add(await timeline.ShowAsync(name, progress => FirstLoadAsync(parsed, name, progress, cancellation)));
                timeline.Say($"round {round}, {name,-10} {Cells.Count(measured[^1].OpsPerSecond),8} /s");
            }
        }

        return [.. names.Zip(loads, (name, measured) => new ScalingRow(name, measured))];
    }

    private static async Task<Measurement> FirstLoadAsync(
        ParseResult parsed, string name, IProgress<string> progress, CancellationToken cancellation)
    {
        const int Requests = 1000;
        await using var nodes = new NodeSystem("demo", [.. parsed.GetValue(Set) ?? []], ProgramOf(parsed, name))
        {
            Nodes = 5,
            Cloud = CloudOf(parsed),
            Network = BenchNetwork.Production with { Tls = false },
        };
        await nodes.StartAsync(progress, cancellation);
        var (pbm, node, before) = (parsed.GetRequiredValue(FirstLoad).FullName, nodes.Home.Nodes[0].Spec, MemberCpu.Of(nodes.Members));
        var output = await Tool.RunAsync(
            cancellation, pbm, "--json", $"{node.Host}:{node.PbmPort}", "autoscale", "load", "-n", $"{Requests}");
        var cpu = (MemberCpu.Of(nodes.Members) - before).TotalMicroseconds / Requests;
        var summary = JsonSerializer.Deserialize<LoadSummary>(output.Trim().Split('\n')[^1], JsonSerializerOptions.Web)!;
        return new Measurement(summary.PerSecond, summary.P50Ms, summary.P99Ms, cpu, 0, summary.Failed, summary.Unknown, null);
    }

    private static string? ProgramOf(ParseResult parsed, string name) => name is Other ? parsed.GetRequiredValue(Beside).FullName : null;

    private static CloudSpec? CloudOf(ParseResult parsed) => parsed.GetValue(NoCloud) ? null : CloudSpec.Of(freePort: true);

    private sealed record LoadSummary(double PerSecond, double P50Ms, double P99Ms, long Failed, long Unknown);
}
