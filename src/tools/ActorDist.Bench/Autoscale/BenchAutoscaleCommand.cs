using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Autoscale;

/// <summary><c>lab bench-autoscale</c>.</summary>
internal static class BenchAutoscaleCommand
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    private static readonly Option<bool> Executes = new("--executes") { Description = "Measure only policy executions." };
    private static readonly Option<bool> Converge = new("--converge") { Description = "Measure only the convergence of many groups." };
    private static readonly Option<bool> Gap = new("--gap") { Description = "Measure only the failover of a group's owner." };
    private static readonly Option<bool> Fleet = new("--fleet")
    {
        Description = "Measure only a fleet of converged groups, idle and with single requests."
    };
    private static readonly Option<int> ExecuteGroups = Number("--execute-groups",
        "Number of groups whose policies are executed.", 100, 1, 1000);
    private static readonly Option<int> Clients = Number("--clients", "Number of concurrent clients.", 64, 1, 1024);
    private static readonly Option<int> Seconds = Number("--seconds", "Seconds of measurement.", 10, 1, 600);
    private static readonly Option<int> WarmUp = Number("--warm-up", "Seconds of warm-up.", 30, 0, 600);
    private static readonly Option<int> Groups = Number("--groups", "Number of groups for --converge and --fleet.", 1000, 1, 100_000);
    private static readonly Option<int> Servers = Number("--servers", "Servers per group.", 20, 1, 1000);
    private static readonly Option<int> Rest = Number("--rest",
        "Seconds for the fleet's idle phase and for its request phase.", 30, 1, 600);
    private static readonly Option<int> Kills = Number("--kills", "Number of times to kill a group's owner.", 10, 1, 1000);
    private static readonly Option<bool> Json = new("--json") { Description = "One JSON object instead of tables." };

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "Override a setting, as path=value. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string> Profile = new Option<string>("--profile")
    {
        Description = "The settings profile for all nodes.",
        DefaultValueFactory = _ => "demo"
    }.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        return new Command(
            "bench-autoscale",
            "Benchmark the autoscaler on three new nodes: durable policy executions per second, convergence of many groups, failover of a "
            + "group's owner, and the cost of idle groups. Exit code 3: some operations did not succeed. Example: bench.sh autoscale "
            + "--gap --kills 5")
        {
            Executes, Converge, Gap, Fleet, ExecuteGroups, Clients, Seconds, WarmUp, Groups, Servers, Rest, Kills, Profile, Set, Json,
        }.WithAction(RunAsync);
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var timeline = new BenchTimeline();
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());
        var all = !parsed.GetValue(Executes) && !parsed.GetValue(Converge) && !parsed.GetValue(Gap) && !parsed.GetValue(Fleet);
        var executes = all || parsed.GetValue(Executes)
            ? await WithAsync(withCloud: false, "executes", (cluster, progress) => ExecuteRun.MeasureAsync(
                cluster,
                parsed.GetValue(ExecuteGroups),
                parsed.GetValue(Clients),
                TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
                TimeSpan.FromSeconds(parsed.GetValue(Seconds)),
                progress,
                cancellation))
            : null;
        var converge = all || parsed.GetValue(Converge)
            ? await WithAsync(withCloud: true, "converge", (cluster, progress) => ConvergeRun.MeasureAsync(
                cluster, parsed.GetValue(Groups), parsed.GetValue(Servers), TimeSpan.FromMinutes(15), progress, cancellation))
            : null;
        var gaps = all || parsed.GetValue(Gap)
            ? await WithAsync(withCloud: true, "gap", async (cluster, progress) =>
            {
                var rows = new List<GapRow>();
                for (var kill = 1; kill <= parsed.GetValue(Kills); kill++)
                {
                    rows.Add(await GapRun.MeasureAsync(cluster, kill, progress, cancellation));
                    timeline.Say($"kill {kill}: acknowledged after {rows[^1].AcknowledgedSeconds:0.00} s, created after {rows[^1].GapSeconds:0.00} s");
                }

                return rows;
            })
            : null;
        var fleet = all || parsed.GetValue(Fleet)
            ? await WithAsync(withCloud: true, "fleet", (cluster, progress) => FleetRun.MeasureAsync(
                cluster, parsed.GetValue(Groups), TimeSpan.FromSeconds(parsed.GetValue(Rest)), progress, cancellation))
            : null;

        if (parsed.GetValue(Json))
            Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Executes = executes, Converge = converge, Gaps = gaps, Fleet = fleet }, Format));
        else
            Print(machine, executes, converge, gaps, fleet);
        return executes is null or { Failed: 0 } ? CommandAction.Done : CommandAction.NotClean;

        Task<T> WithAsync<T>(bool withCloud, string title, Func<AutoscaleCluster, IProgress<string>, Task<T>> measure) => timeline.ShowAsync(
            title,
            async progress =>
            {
                timeline.Say($"{title}: starting {AutoscaleCluster.Size} nodes{(withCloud ? " and a cloud" : "")}");
                await using var cluster = await AutoscaleCluster.StartAsync(
                    parsed.GetRequiredValue(Profile), parsed.GetRequiredValue(Set), withCloud, progress, cancellation);
                return await measure(cluster, progress);
            });
    }

    private static void Print(BenchMachine machine, ExecuteRow? executes, ConvergeRow? converge, List<GapRow>? gaps, FleetRow? fleet)
    {
        Console.WriteLine($"{machine}; driver, nodes and cloud share it");
        if (executes is not null)
        {
            var table = new MarkdownTable("policies executed", "executes/s", "p50 ms", "p99 ms", "not done");
            table.Add(
                $"{executes.Clients} clients, {executes.Groups} groups", Cells.Count(executes.ExecutesPerSecond),
                Cells.Milliseconds(executes.P50Ms), Cells.Milliseconds(executes.P99Ms), Cells.Count(executes.Failed));
            table.Print();
            if (executes.FirstError is { } error)
                Console.WriteLine($"not done: {error}");
        }

        if (converge is not null)
        {
            var table = new MarkdownTable(
                "groups converged", "last server created s",
                    "all groups converged s", "cloud calls", "max MiB per node", "most", "cloud");
            table.Add(
                $"{converge.Groups:N0} groups to {converge.Servers:N0} servers", $"{converge.CreatedSeconds:0.0}", $"{converge.ConvergedSeconds:0.0}",
                Cells.Count(converge.Calls), Cells.Count(converge.NodeMebibytesBefore), Cells.Count(converge.NodeMebibytesMost),
                Cells.Count(converge.CloudMebibytesMost));
            table.Print();
        }

        if (gaps is not null)
        {
            var table = new MarkdownTable($"owner killed, {gaps.Count} times", "p50 s", "max s");
            Row("request acknowledged by a survivor", row => row.AcknowledgedSeconds);
            Row("server created by the next owner", row => row.GapSeconds);
            Row("server created while the owner lives", row => row.UsualSeconds);
            table.Print();

            void Row(string what, Func<GapRow, double> of)
            {
                double[] sorted = [.. gaps.Select(of).Order()];
                table.Add(what, $"{sorted[(sorted.Length - 1) / 2]:0.00}", $"{sorted[^1]:0.00}");
            }
        }

        if (fleet is not null)
        {
            var table = new MarkdownTable("fleet", "cores at rest", "cloud calls/s",
                "max MiB per node", "a new server p50 s", "max s", "after a kill s");
            table.Add(
                $"{fleet.Groups:N0} groups", $"{fleet.Cores:0.00}", Cells.Count(fleet.CallsPerSecond), Cells.Count(fleet.NodeMebibytes),
                $"{fleet.P50Seconds:0.000}", $"{fleet.MaxSeconds:0.00}", $"{fleet.AfterKillSeconds:0.00}");
            table.Print();
        }
    }
}
