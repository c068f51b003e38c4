using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Commands;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Client;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using static ActorDist.Bench.Commands.BoundedOption;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary><c>lab bench-scaling</c>.</summary>
internal static class BenchScalingCommand
{
    public const string Larger = "more members", Routed = "to owners", Unrouted = "to one node";
    private const string Other = "beside";

    private static readonly Option<int> Clients = Number("--clients", "Concurrent clients.", 64, 1, 256);
    private static readonly Option<int> Groups = Number("--groups", "Scaling groups.", 10, 1, 100_000);
    private static readonly Option<int> Stored = Number("--stored", "Requests to execute before measuring.", 0, 0, 100_000_000);
    private static readonly Option<int> Rounds = Number("--rounds", "Rounds. The table shows their medians.", 5, 1, 100);
    private static readonly Option<int> Seconds = Number("--seconds", "Length of a round, per system.", 3, 1, 600);
    private static readonly Option<int> WarmUp = Number("--warm-up", "Seconds of load before the first round, per three nodes.", 150, 0, 600);
    private static readonly Option<bool> NoCloud = new("--no-cloud") { Description = "Run without the simulated cloud and convergence." };
    private static readonly Option<bool> NoEtcd = new("--no-etcd") { Description = "Do not compare with etcd." };
    private static readonly Option<bool> ToOwners = new("--to-owners")
    {
        Description = "Also measure ActorDist.Client, sending to each shard's owner and to one node. --beside then uses it too.",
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
        "Measure scaling requests over HTTP on three durable nodes with TLS and a simulated cloud, beside the same job on etcd. "
        + "Exit code 3: a request was not executed. Example: bench.sh scaling --groups 1000 --no-cloud")
    {
        Clients, Groups, Stored, Rounds, Seconds, WarmUp, Members, ToOwners, Beside, FirstLoad, NoCloud, NoEtcd, Set, Json,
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
        if (parsed.GetValue(Json))
            Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Rows = rows }, JsonSerializerOptions.Web));
        else
            Print(machine, rows);
        return rows.All(row => row.Median.IsClean) ? CommandAction.Done : CommandAction.NotClean;
    }

    private static async Task<Row[]> MeasureWarmAsync(
        ParseResult parsed, string[] names, BenchTimeline timeline, CancellationToken cancellation)
    {
        var times = new LoadOptions(0, TimeSpan.FromSeconds(parsed.GetValue(WarmUp)), TimeSpan.FromSeconds(parsed.GetValue(Seconds)));
        var load = new ScalingLoad(parsed.GetValue(Clients), parsed.GetValue(Groups), parsed.GetValue(Stored), times.WarmUp, times.Window);
        var spares = parsed.GetValue(Members) - NodeSystem.Size ?? 0;
        if (spares > 0)
            names = [.. names, Larger];
        if (parsed.GetValue(ToOwners))
            names = [.. names, Routed, Unrouted];
        var etcd = parsed.GetValue(NoEtcd) ? null : EtcdInstallation.Find();
        if (etcd is not null)
            names = [.. names, SystemNames.Etcd];
        else if (!parsed.GetValue(NoEtcd))
            timeline.Say(EtcdInstallation.HowToInstall);
        var runs = new Dictionary<string, ScalingRun>(StringComparer.Ordinal);
        var windows = await new AlternatingWindows(names, CreateSystem, times, parsed.GetValue(Rounds), timeline).MeasureAsync(
            [load],
            (system, progress) => runs[system.Name] = system is NodeSystem nodes
                ? new NodeScalingRun(nodes, load with { WarmUp = load.WarmUp * nodes.Members.Count / NodeSystem.Size }, progress)
                {
                    Client = parsed.GetValue(ToOwners) ? ClientOf(nodes) : null,
                    Busiest = spares > 0 ? new BusiestMember(nodes.Members) : null,
                }
                : new EtcdScalingRun(system, load with { WarmUp = times.WorkloadWarmUp }, progress),
            cancellation);
        return Array.ConvertAll(names, name => new Row(
            name, Measurement.MedianOf([.. windows[(name, load)]]), runs[name].OperationsPerRequest, runs[name].PrivateBytes, runs[name].Busiest?.MicrosPerOperation));

        ISystemUnderTest CreateSystem(string name, string[] settings) => name is SystemNames.Etcd
            ? new EtcdSystem(etcd!, leaderOnly: true)
            : new NodeSystem("production", [.. settings, .. parsed.GetValue(Set) ?? []], ProgramOf(parsed, name))
            {
                Name = name,
                Spares = name is Larger ? spares : 0,
                Cloud = CloudOf(parsed),
            };
    }

    /// <summary>The client routes only among the nodes that it was given, so a single address turns routing off.</summary>
    private static ClusterClient? ClientOf(NodeSystem nodes) => nodes.Name switch
    {
        Routed or Other => new(LabCredentials.Secure(new([.. nodes.Members.Select(nodes.HttpOf)]))),
        Unrouted => new(LabCredentials.Secure(new([nodes.HttpOf(nodes.Members[0])]))),
        _ => null,
    };

    private static async Task<Row[]> MeasureFirstLoadAsync(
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

        return [.. names.Zip(loads, (name, measured) => new Row(name, Measurement.MedianOf(measured), null, null))];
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

    private static void Print(BenchMachine machine, Row[] rows)
    {
        Console.WriteLine(machine);
        var table = new MarkdownTable(
            "system", "requests/s", "ours / this", "p50 ms", "p99 ms", "server CPU us", "on the busiest",
            "operations per request", "private MiB", "not done");
        foreach (var (system, median, operations, bytes, busiest) in rows)
        {
            table.Add(
                system, Cells.Count(median.OpsPerSecond), Cells.Ratio(rows[0].Median.OpsPerSecond / median.OpsPerSecond),
                Cells.Milliseconds(median.P50Ms), Cells.Milliseconds(median.P99Ms), Cells.Count(median.ServerCpuMicrosPerOp), Cells.Count(busiest),
                operations is null ? Cells.Nothing : $"{operations:0.00}", bytes is null ? Cells.Nothing : Cells.Mebibytes(bytes.Value),
                Cells.Count(median.Failed + median.Unknown));
        }

        table.Print();
    }

    private sealed record Row(string System, Measurement Median, double? OperationsPerRequest, long? PrivateBytes, double? BusiestCpuMicros = null);

    private sealed record LoadSummary(double PerSecond, double P50Ms, double P99Ms, long Failed, long Unknown);
}
