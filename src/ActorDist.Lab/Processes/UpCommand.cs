using System.CommandLine;
using System.Diagnostics;
using ActorDist.Bench.Commands;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary><c>lab cluster up N</c>.</summary>
internal static class UpCommand
{
    /// <summary>Makes the nodes recommend this command.</summary>
    public static string StartCommandSetting => $"actordist.node.start-command={ClusterHealth.QuotedStartCommand}";

    public static Command Create()
    {
        var nodes = new Argument<int?>("nodes")
        {
            Description = $"Number of nodes, 1 to {NodeSpec.MaxNodes}. They are named n1, n2 and so on. Omit it to start the existing cluster as it was.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var profile = new Option<string>("--profile")
        {
            Description = "The settings profile for all nodes.",
            DefaultValueFactory = _ => "demo"
        };
        profile.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);
        var replicas = new Option<int>("--replicas")
        {
            Description = "How many nodes of a new cluster store data. The others only serve clients and host shards. Default: all.",
        };
        var cloud = CloudChoice.CreateOption();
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

        var servers = new RealServerOptions();
        return new Command("up", "Start a cluster, a simulated cloud and a dashboard, and wait until every node is ready. "
            + "If the cluster is running, start its ended nodes and resume its paused ones. Example: cluster.sh up 5")
        {
            nodes, replicas, profile, cloud, freePorts, settings, clockSkews, buildTime, servers.Enabled, servers.Program, servers.Limit,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed, mayCreate: parsed.GetValue(nodes) is not null);
            using var change = home.Lock();
            var count = parsed.GetValue(nodes);
            if (count is < 1 or > NodeSpec.MaxNodes)
                throw new ClusterException($"A cluster has 1 to {NodeSpec.MaxNodes} nodes; {count} were asked for.");
            var storing = parsed.GetResult(replicas)?.GetValueOrDefault<int>();
            if (storing < 1 || storing > count)
                throw new ClusterException($"--replicas must be from 1 to the number of nodes; it is {storing}.");
            var earlier = File.Exists(home.SpecFile) && Directory.Exists(Path.Combine(home.Folder, "n1", "data")) ? home.Spec : null;
            if (storing is not null && earlier is not null && storing != earlier.Replicas)
                throw new ClusterException("--replicas applies only to a new cluster. Start this one without it, then use pbm replicas add or remove.");
            if (home.Alive.Count > 0 || count is null)
            {
                var kept = home.Spec;
                (Option Option, bool IsInEffect)[] options =
                [
                    (profile, string.Equals(parsed.GetValue(profile), kept.Profile, StringComparison.Ordinal)),
                    (cloud, CloudChoice.IsInEffect(parsed.GetValue(cloud), kept)),
                    (freePorts, parsed.GetValue(freePorts) == kept.FreePorts),
                    (settings, !parsed.GetRequiredValue(settings).Except(kept.Settings, StringComparer.Ordinal).Any()),
                    (clockSkews, !parsed.GetRequiredValue(clockSkews).Except(kept.Nodes.Select(node => $"{node.Name}={node.ClockSkew}"), StringComparer.Ordinal).Any()),
                    (buildTime, string.Equals(parsed.GetValue(buildTime), kept.Cloud?.BuildTime, StringComparison.Ordinal)),
                    .. servers.Compare(parsed, kept.Cloud?.Servers),
                ];
                var ignored = options.Where(each => !each.IsInEffect && parsed.GetResult(each.Option) is { Implicit: false }).Select(each => each.Option.Name);
                return await CompleteAsync(home, count, [.. ignored], cancellation);
            }

            var real = servers.Read(parsed, parsed.GetValue(freePorts) ? FreePorts.Next() : RealServerSpec.DefaultBalancerPort);
            // A cloud or dashboard that outlived the nodes would keep its old options.
            await new ClusterControl(home).KillAllAsync();
            string[] faults = parsed.GetValue(profile) is "demo" ? ["actordist.faults.enabled=on"] : [];
            var spec = ClusterSpec.Of(
                count.Value,
                parsed.GetRequiredValue(profile),
                parsed.GetValue(freePorts),
                [StartCommandSetting, .. faults, .. WithRecordFormat(home, parsed.GetRequiredValue(settings))]) with
            {
                Replicas = storing ?? KeptReplicas(earlier, count.Value),
                UsesPermit = true,
                Cloud = CloudSpec.Of(parsed.GetValue(freePorts), parsed.GetRequiredValue(buildTime)) with { Servers = real },
                DashboardPort = parsed.GetValue(freePorts) ? FreePorts.Next() : DashboardProcess.DefaultPort,
            };
            spec = parsed.GetRequiredValue(clockSkews).Aggregate(spec, WithClockSkew);
            spec = CloudChoice.Apply(parsed.GetValue(cloud), spec, earlier);
            if (real is not null && spec.Cloud is null)
                throw new ClusterException($"{servers.Enabled.Name} requires the local cloud. Pass --cloud simulated.");
            var clock = Stopwatch.StartNew();
            await StartProgress.ShowAsync(
                $"starting {spec.Nodes.Count} nodes",
                progress => new ClusterControl(home).StartAllAsync(spec, progress, cancellation));

            DefaultHome.Remember(home.Folder);
            Console.WriteLine($"{spec.Nodes.Count} nodes are up after {clock.Elapsed.TotalSeconds:0.0} s.");
            foreach (var node in home.Nodes)
            {
                Console.WriteLine($"  {node.Name}  {node.Spec.Http}  pbm {node.Spec.Host}:{node.Spec.PbmPort}");
            }

            Console.WriteLine($"  cloud  {CloudChoice.Describe(spec)}");
            if (real is not null)
                Console.WriteLine($"  load balancer  {real.Balancer}  for up to {real.Limit} real servers");
            Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
            await StartDashboardAsync(home, cancellation);
            Console.WriteLine(Installation.Current.Hint("Inspect: cluster.sh status   Kill a node: cluster.sh kill n2   Stop: cluster.sh down"));
            return CommandAction.Done;
        });
    }

    /// <summary>Brings back n1 to n<paramref name="count"/>, or all nodes, with the options that the cluster was started with.</summary>
    private static async Task<int> CompleteAsync(ClusterHome home, int? count, string[] ignored, CancellationToken cancellation)
    {
        if (ignored.Length > 0)
        {
            await Console.Error.WriteLineAsync(Installation.Current.Hint($"Warning: {Names.Of(ignored)} cannot change the existing cluster. "
                + $"Run cluster.sh down and then cluster.sh up {count ?? home.Nodes.Count} with your options. The data is kept."));
        }

        if (home.Alive.Where(node => node.Spec.Number > count).Select(node => node.Name).ToArray() is [var first, ..] extra)
            await Console.Error.WriteLineAsync(Installation.Current.Hint($"Warning: up {count} does not stop {Names.Of(extra)}. Use: cluster.sh stop {first}"));

        string[] names = [.. count is { } last ? Enumerable.Range(1, last).Select(number => $"n{number}") : home.Nodes.Select(node => node.Name)];
        OwnedProcess?[] processes = [.. home.Nodes.IntersectBy(names, node => node.Name, StringComparer.Ordinal), home.Cloud];
        var paused = Array.FindAll(processes, process => process?.State == NodeState.Paused);
        foreach (var process in paused)
        {
            FaultLog.Append(home, "resume", process!.Name);
            await process.ResumeAsync(cancellation);
            Console.WriteLine($"Resumed {process.Name}.");
        }

        // Let the resumed nodes catch up before starting others. One that was removed during its pause still admits joiners until it
        // notices.
        if (paused.Length > 0)
            await ClusterHealth.SettledAsync(home, cancellation);
        await new ClusterControl(home).StartCloudAsync(cancellation);
        if (names.Except(home.Alive.Select(node => node.Name), StringComparer.Ordinal).ToArray() is [_, ..] ended)
            FaultLog.Append(home, "start", ended);
        var (isReady, started) = (false, (IReadOnlyCollection<string>)[]);
        await StartProgress.ShowAsync("up", async progress =>
        {
            var starter = new NodeStarter(home, progress);
            (isReady, started) = (await starter.StartAsync(names, withReplicas: count is null, cancellation), starter.Started);
        });
        DefaultHome.Remember(home.Folder);
        if (started.Count > 0)
            Console.WriteLine($"Started {Names.Of(started)}.");
        await StartDashboardAsync(home, cancellation);
        Console.WriteLine(isReady ? $"The cluster is up: {Names.Of(home.Running.Select(node => node.Name))}." : "The nodes are running, but not all are ready.");
        Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
        return isReady ? CommandAction.Done : CommandAction.Failed;
    }

    /// <summary>Starts the dashboard. A failure is only a warning, because the nodes work without it.</summary>
    private static async Task StartDashboardAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Dashboard is { State: NodeState.Ended, Http.Port: var port } && !FreePorts.IsFree(port))
        {
            await Console.Error.WriteLineAsync($"Warning: port {port} is in use, so the dashboard gets another.");
            home.Save(home.Spec with { DashboardPort = FreePorts.Next() });
        }

        if (home.Dashboard is not { } dashboard)
            return;
        try
        {
            if (dashboard.State == NodeState.Ended)
                await dashboard.StartAsync(cancellation);
            Console.WriteLine($"Dashboard: {dashboard.Http}");
        }
        catch (ClusterException e)
        {
            await Console.Error.WriteLineAsync($"Warning: {e.Message}");
        }
    }

    /// <summary>
    /// Adds the request record format to the settings. A new cluster gets the one that <c>actordist init</c> chooses, and an existing one
    /// keeps its own.
    /// </summary>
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

    /// <summary>
    /// The replica count for a restarted cluster. The previous count is kept if some nodes were not replicas. Otherwise all nodes are
    /// replicas.
    /// </summary>
    private static int KeptReplicas(ClusterSpec? earlier, int nodes) =>
        earlier is not null && earlier.Replicas < earlier.Nodes.Count ? Math.Min(earlier.Replicas, nodes) : nodes;
}
