using System.CommandLine;
using System.Diagnostics;
using ActorDist.Bench.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary><c>lab cluster up N</c>.</summary>
internal static class UpCommand
{
    public static Command Create()
    {
        var nodes = new Argument<int>("nodes")
        {
            Description = $"Number of nodes, 1 to {NodeSpec.MaxNodes}. They are named n1, n2 and so on."
        };
        var profile = new Option<string>("--profile")
        {
            Description = "The settings profile for all nodes.",
            DefaultValueFactory = _ => "demo"
        };
        profile.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);
        var freePorts = new Option<bool>("--free-ports")
        {
            Description = "Use free ports instead of the defaults (n1: 4053, HTTP 8081, HTTP/2 9081, pbm 9110).",
        };
        var settings = new Option<string[]>("--set")
        {
            Description = "Override a setting, as path=value. May be repeated.",
            DefaultValueFactory = _ => [],
        };
        var clockSkews = new Option<string[]>("--clock-skew")
        {
            Description = "Skew a node's last-write-wins clock, as in n2=250ms. May be repeated.",
            DefaultValueFactory = _ => [],
        };

        var buildTime = new Option<string>("--build-time")
        {
            Description = "The time that the simulated cloud takes to build a server, such as 0, 500ms or 2s.",
            DefaultValueFactory = _ => CloudSpec.UsualBuildTime,
        };

        return new Command("up", "Start a cluster and a simulated cloud, and wait until every node is ready. Example: cluster.sh up 5")
        {
            nodes, profile, freePorts, settings, clockSkews, buildTime,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            using var change = home.Lock();
            if (home.Alive.Count > 0)
            {
                var ended = home.Nodes.Where(node => node.State == NodeState.Ended).Select(node => node.Name).ToArray();
                Console.WriteLine($"The cluster is up: {Names.Of(home.Alive.Select(node => node.Name))}."
                    + (ended.Length > 0 ? $" {Names.Of(ended)} ended; bring one back with: cluster.sh start {ended[0]}" : ""));
                return CommandAction.Done;
            }

            var spec = ClusterSpec.Of(
                parsed.GetRequiredValue(nodes),
                parsed.GetRequiredValue(profile),
                parsed.GetValue(freePorts),
                WithRecordFormat(home, parsed.GetRequiredValue(settings))) with
            {
                Cloud = CloudSpec.Of(parsed.GetValue(freePorts), parsed.GetRequiredValue(buildTime)),
            };
            spec = parsed.GetRequiredValue(clockSkews).Aggregate(spec, WithClockSkew);
            var clock = Stopwatch.StartNew();
            await StartProgress.ShowAsync(
                $"starting {spec.Nodes.Count} nodes",
                progress => new ClusterControl(home).StartAllAsync(spec, progress, cancellation));

            Console.WriteLine($"{spec.Nodes.Count} nodes are up after {clock.Elapsed.TotalSeconds:0.0} s.");
            foreach (var node in home.Nodes)
            {
                Console.WriteLine($"  {node.Name}  {node.Spec.Http}  pbm {node.Spec.Host}:{node.Spec.PbmPort}");
            }

            Console.WriteLine($"  cloud  {home.Cloud!.Spec.Http}");
            var replicas = (await home.Nodes[0].Client.ReplicasAsync(cancellation)).Replicas;
            if (home.Nodes.Select(node => node.Name).Except(replicas, StringComparer.Ordinal).ToArray() is { Length: > 0 } others)
            {
                await Console.Error.WriteLineAsync(
                    $"Warning: this cluster has {replicas.Count} {(replicas.Count == 1 ? "replica" : "replicas")} ({Names.Of(replicas)}). "
                    + $"To store data on the other nodes too, run: pbm replicas add -n {string.Join(" -n ", others)}");
            }

            Console.WriteLine(Installation.Current.Hint("Inspect: cluster.sh status   Kill a node: cluster.sh kill n2   Stop: cluster.sh down"));
            return CommandAction.Done;
        });
    }

    /// <summary>A new cluster stores requests as one from <c>actordist init</c> does. An existing one keeps its format.</summary>
    private static string[] WithRecordFormat(ClusterHome home, string[] settings)
    {
        const string Setting = "actordist.requests.single-record";
        return settings.Any(IsFormat) ? settings
            : home.Nodes.Any(node => Directory.Exists(node.DataFolder)) ? [.. home.Spec.Settings.Where(IsFormat), .. settings]
            : [$"{Setting}=on", .. settings];

        static bool IsFormat(string setting) => setting.StartsWith(Setting, StringComparison.Ordinal);
    }

    private static ClusterSpec WithClockSkew(ClusterSpec spec, string given) =>
        given.Split('=', 2) is [var name, var skew]
            ? spec.WithClockSkew(name, skew)
            : throw new ClusterException($"--clock-skew takes NODE=SKEW, e.g. n2=250ms; got '{given}'.");
}
