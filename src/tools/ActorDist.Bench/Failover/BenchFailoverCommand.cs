using System.CommandLine;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Failover;

/// <summary><c>lab bench-takeover</c>.</summary>
internal static class BenchFailoverCommand
{
    private static readonly Option<int> Kills = Number("--kills", "The number of kills per case.", 20, 1, 1000);
    private static readonly Option<int> Nodes = Number("--nodes", "The number of nodes. A majority must survive each case.", 5, 3, NodeSpec.MaxNodes);
    private static readonly Option<int> Rate = Number("--rate", "Requests per second during the kills. 0 leaves the cluster idle.", 100, 0, 1000);
    private static readonly Option<int> Busy = Number("--busy", "The number of busy loops that compete for the CPU.", 0, 0, 64);

    private static readonly Option<string[]> Case = new Option<string[]>("--case")
    {
        Description = $"The failure case: {string.Join(", ", FailoverCase.All.Select(what => what.Name))}; may be repeated "
            + $"(default: the first {FailoverCase.Usual}).",
        DefaultValueFactory = _ => [],
    }.AcceptOnlyFromAmong([.. FailoverCase.All.Select(what => what.Name)]);

    private static readonly Option<string[]> System = new Option<string[]>("--system")
    {
        Description = $"{string.Join(", ", FailoverSystem.All.Select(system => system.Name))}; may be repeated (default: all).",
        DefaultValueFactory = _ => [],
    }.AcceptOnlyFromAmong([.. FailoverSystem.All.Select(system => system.Name)]);

    private static readonly Option<string> Profile = new Option<string>("--profile")
    {
        Description = "The nodes' settings profile.",
        DefaultValueFactory = _ => "demo",
    }.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);

    private static readonly Option<bool> ClientWaits = new("--client-wait")
    {
        Description = "Instead measure how long default clients wait while one of three nodes is sick, beside etcd. --kills sets the "
            + "rounds, of about twelve minutes each. Three rounds hit each node's role once. Requires root, ip, iptables and strace.",
    };

    private static readonly Option<string[]> Fault = new Option<string[]>("--fault")
    {
        Description = $"A fault of --client-wait: {string.Join(", ", MemberFaults.Names)}; may be repeated (default: all).",
        DefaultValueFactory = _ => [],
    }.AcceptOnlyFromAmong([.. MemberFaults.Names]);

    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON instead of a table." };

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "bench-takeover",
            "Measure failover. Times each stage from SIGKILL until every shard answers, with crash evidence, tuned timeouts and "
            + "Akka's defaults. Exit code 0: success, 3: a failover did not finish or a live node was downed. "
            + "Example: bench.sh takeover --kills 5 --case plain --case oldest --system evidence")
        {
            Kills, Nodes, Case, System, Rate, Busy, Profile, ClientWaits, Fault, Json,
        };
        command.Validators.Add(result =>
        {
            Option[] ofStages = [Nodes, Case, System, Rate, Busy];
            var measuresWaits = result.GetValue(ClientWaits);
            if (measuresWaits && Array.Find(ofStages, option => result.GetResult(option) is { Implicit: false }) is { } other)
                result.AddError($"--client-wait cannot be combined with {other.Name}.");
            if (!measuresWaits && result.GetResult(Fault) is { Implicit: false })
                result.AddError("--fault requires --client-wait.");
            var most = Chosen(result.GetValue(Case)).Select(what => what.Victims + (what.HasPausedMember ? 1 : 0)).DefaultIfEmpty().Max();
            var nodes = result.GetResult(Nodes)?.GetValueOrDefault<int>() ?? 5;
            if (nodes - most <= nodes / 2)
                result.AddError($"--nodes {nodes}: no majority is left when {most} nodes are killed or paused at once. Use more nodes.");
        });
        return command.WithAction(RunAsync);
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        if (parsed.GetValue(ClientWaits))
            return OwnNamespace.IsEntered ? await MeasureWaitsAsync(parsed, cancellation) : await OwnNamespace.RunAgainAsync(cancellation);

        var systems = parsed.GetValue(System)!;
        var options = new FailoverOptions(
            parsed.GetValue(Nodes),
            parsed.GetValue(Kills),
            Chosen(parsed.GetValue(Case)),
            [.. FailoverSystem.All.Where(system => systems.Length == 0 || systems.Contains(system.Name, StringComparer.Ordinal))],
            parsed.GetRequiredValue(Profile),
            parsed.GetValue(Rate),
            parsed.GetValue(Busy));
        var timeline = new BenchTimeline();
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());
        var report = FailoverReport.Of(machine, options, await new FailoverRun(options, timeline).RunAsync(cancellation));
        if (parsed.GetValue(Json))
            Console.WriteLine(report.ToJson());
        else
            report.Print();
        return report.IsClean ? CommandAction.Done : CommandAction.NotClean;
    }

    private static async Task<int> MeasureWaitsAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var report = new ClientWaitReport(BenchMachine.Here());
        var run = new ClientWaitRun(parsed.GetValue(Kills), parsed.GetValue(Fault)!, report, new BenchTimeline());
        await run.RunAsync(parsed.GetRequiredValue(Profile), cancellation);
        if (parsed.GetValue(Json))
            Console.WriteLine(report.ToJson());
        else
            report.Print();
        return CommandAction.Done;
    }

    private static IReadOnlyList<FailoverCase> Chosen(string[]? names) => names is null or []
        ? [.. FailoverCase.All.Take(FailoverCase.Usual)]
        : [.. FailoverCase.All.Where(what => names.Contains(what.Name, StringComparer.Ordinal))];
}
