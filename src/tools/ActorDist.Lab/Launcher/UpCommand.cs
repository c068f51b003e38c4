using System.CommandLine;
using System.Diagnostics;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;
using ActorDist.Pbm;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster up N</c>.</summary>
internal sealed class UpCommand
{
    private const int DefaultNodes = 5;

    private readonly Argument<int?> _nodes = new("nodes")
    {
        Description = $"Number of nodes, 1 to {NodeSpec.MaxNodes}. They are named n1, n2 and so on. "
            + "Omit it to start the existing cluster as it was.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _fresh = new("--fresh")
    {
        Description = "Stop this folder's cluster and delete its data and logs, but no backups of ActorDist nodes. "
            + "Alone, it keeps the nodes and options.",
    };

    private readonly UpOptions _options = new();

    /// <summary>Makes the nodes recommend this command.</summary>
    public static string StartCommandSetting => $"actordist.node.start-command={ClusterHealth.QuotedStartCommand}";

    public static Command Create()
    {
        var up = new UpCommand();
        var command = new Command("up", "Start a cluster, a simulated cloud and a dashboard, and wait until every node is ready. "
            + "If the cluster is running, start its ended nodes and resume its paused ones. "
            + "Examples: cluster.sh up 5; cluster.sh up 3 --app examples/plain-akka/app")
        {
            up._nodes, up._fresh,
        };
        foreach (var option in up._options.All)
            command.Add(option);
        return command.WithAction(up.RunAsync);
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var count = parsed.GetValue(_nodes);
        var isFresh = parsed.GetValue(_fresh);
        if (count is < 1 or > NodeSpec.MaxNodes)
            throw new ClusterException($"A cluster has 1 to {NodeSpec.MaxNodes} nodes; {count} were asked for.");

        var mayCreate = isFresh || count is not null || _options.App.IsTyped(parsed);
        var home = ClusterCommand.OpenHome(parsed, mayCreate);
        if (!mayCreate)
            _ = home.Spec;
        var app = _options.App.Read(parsed, home);

        using (await home.LockAsync(cancellation))
        {
            var saved = File.Exists(home.SpecFile) ? home.Spec : null;
            if (isFresh)
                return await ReplaceAsync(home, await BuildAsync(home, FreshSpec(parsed, saved, app), cancellation), cancellation);

            if (saved is not null && (count is not null || app is not null))
                RequireSameProgram(home, saved.App, app);
            if (app is not null && home.Alive.Count == 0)
            {
                var spec = _options.AppSpecOf(parsed, count ?? app.GroupedNodes ?? saved?.Nodes.Count, app);
                return await StartAsync(home, await BuildAsync(home, spec, cancellation), saved, cancellation);
            }

            var reused = home.Nodes.Any(node => Directory.Exists(node.DataFolder)) ? saved : null;
            _ = _options.Replicas(parsed, count, reused);
            var isRepair = count is null && home.Alive.Count > 0;
            if (!isRepair && HomeContents.HasData(home))
                await Console.Error.WriteLineAsync($"note: reusing the data in {home.Folder}. To start without it, add --fresh.");
            if (count is not null && home.Alive.Count == 0)
                return await StartAsync(home, _options.SpecOf(parsed, count.Value, reused), saved, cancellation);
        }

        return await CompleteAsync(home, count, _options.Differences(parsed, home.Spec), cancellation);
    }

    /// <summary>One program must not get the data of another.</summary>
    private static void RequireSameProgram(ClusterHome home, AppSpec? kept, AppSpec? wanted)
    {
        var isRunning = home.Alive.Count > 0;
        var isSame = OriginsOf(kept).SequenceEqual(OriginsOf(wanted));
        var addsNodes = isRunning && wanted is null;
        if (isSame || addsNodes)
            return;

        if ((kept?.GroupedNodes ?? wanted?.GroupedNodes) is not null && string.Equals(kept?.Name, wanted?.Name, StringComparison.Ordinal))
            throw new ClusterException("The groups have changed, so a node could get another's data. To delete the data, add --fresh.");

        throw new ClusterException(
            $"{home.Folder} holds a cluster of {kept?.Name ?? "ActorDist nodes"}. To replace it and delete its data, "
            + "add --fresh. To start it as it was, run: cluster.sh up");

        static IEnumerable<(string, string?)> OriginsOf(AppSpec? app) => app?.Builds.Select(build => build.Origin) ?? [];
    }

    /// <summary>Builds the application, if there is one, before anything is stopped or deleted.</summary>
    private static async Task<ClusterSpec> BuildAsync(ClusterHome home, ClusterSpec spec, CancellationToken cancellation)
    {
        if (spec.App is not { } app)
            return spec;

        var built = spec with { App = app with { Builds = await AppBuilds.CompileAsync(app, cancellation), Previous = null } };
        AppBuilds.RequireValidLaunch(home, AppPorts.Assign(built));
        return built;
    }

    private ClusterSpec FreshSpec(ParseResult parsed, ClusterSpec? saved, AppSpec? app)
    {
        var count = parsed.GetValue(_nodes);
        if (app is not null)
            return _options.AppSpecOf(parsed, count, app);
        if (saved is not null && count is null && _options.AreAllOmitted(parsed))
            return saved;

        return _options.SpecOf(parsed, count ?? saved?.Nodes.Count ?? DefaultNodes, reused: null);
    }

    private static async Task<int> ReplaceAsync(ClusterHome home, ClusterSpec spec, CancellationToken cancellation)
    {
        StartCheck.RequirePorts(home, spec);
        HomeContents.RequireNoForeignData(home, spec);
        HomeContents.RequireOwnData(home);
        var hasData = HomeContents.HasData(home);
        if (hasData)
            await StartCheck.RequireValidSettingsAsync(spec, cancellation);
        if (File.Exists(home.SpecFile))
        {
            if (home.Cloud is null && home.Spec.App is null && CloudChoice.Describe(home.Spec) is not "none")
                Warn("The old cluster used an outside cloud. Any servers that it still has there keep running until you delete them.");

            // End the dashboard first, so that there is no wait for the audit of its traffic.
            var control = new ClusterControl(home);
            await control.EndDashboardAsync(cancellation);
            await TrafficFiles.StopAsync(home, cancellation);
            HomeContents.RecordShutdown(home);
            await control.KillAllAsync();
        }

        HomeContents.Delete(home);
        if (hasData)
            await Console.Error.WriteLineAsync($"note: deleted the old cluster in {home.Folder}.");
        return await StartAsync(home, spec, saved: null, cancellation);
    }

    /// <summary>Starts all processes with new options. If that fails, the <paramref name="saved"/> options stay in effect.</summary>
    private static async Task<int> StartAsync(ClusterHome home, ClusterSpec spec, ClusterSpec? saved, CancellationToken cancellation)
    {
        StartCheck.RequirePorts(home, spec);
        HomeContents.RequireNoForeignData(home, spec);

        // A cloud or dashboard that outlived the nodes would keep its old options.
        var control = new ClusterControl(home);
        if (home.Processes.Any(process => process.State != NodeState.Ended))
            await StartCheck.RequireValidSettingsAsync(spec, cancellation);
        await control.KillAllAsync();

        spec = AppBuilds.Install(home, SideProcesses.WithFreeBalancerPort(spec));
        await PrintNoticeAsync(home, spec, cancellation);
        var clock = Stopwatch.StartNew();
        try
        {
            await StartProgress.ShowAsync($"starting {spec.Nodes.Count} nodes", shown => control.StartAllAsync(spec, shown, cancellation));
        }
        catch (ClusterException) when (File.Exists(home.SpecFile))
        {
            if (saved is not null)
                home.Save(saved);
            else if (!HomeContents.HasData(home) && spec.App is null)
                File.Delete(home.SpecFile);
            throw;
        }

        DefaultHome.Remember(home.Folder);
        Console.WriteLine($"{spec.Nodes.Count} nodes are up after {clock.Elapsed.TotalSeconds:0.0} s.");
        await IntroduceAsync(home, cancellation);
        return CommandAction.Done;
    }

    private static async Task IntroduceAsync(ClusterHome home, CancellationToken cancellation)
    {
        foreach (var node in home.Nodes)
            Console.WriteLine($"  {node.Name}  {HttpOf(node.Spec)}  {PbmOf(node)}{NamedPortsOf(node.Spec)}");
        if (home.Spec.App is null)
            Console.WriteLine($"  cloud  {CloudChoice.Describe(home.Spec)}");
        if (home.Cloud?.Spec.Servers is { } real)
        {
            Console.WriteLine($"  load balancer  {real.Balancer}  for up to {real.Limit} real servers");

            // The simulated servers of earlier traffic would otherwise become processes, and use up that limit.
            await new TrafficTenant(() => home.Nodes[0].Client).DeleteGroupsAsync(cancellation);
        }

        Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
        await SideProcesses.StartDashboardAsync(home, cancellation);
        if (!File.Exists(home.SpecFile))
        {
            await new ClusterControl(home).KillAllAsync();
            throw new ClusterException($"{home.Folder} was deleted during the start, so the cluster was stopped.");
        }

        SideProcesses.PrintDashboard(home);
        Console.WriteLine(
            Installation.Current.Hint("Inspect: cluster.sh status   Kill a node: cluster.sh kill n2   Stop: cluster.sh down"));
        if (home.Spec.App is not null)
            Console.WriteLine(Installation.Current.Hint("Send requests: cluster.sh traffic   After an edit: cluster.sh restart"));
    }

    private static string PbmOf(NodeProcess node) => node.IsMember ? $"pbm {node.Spec.Host}:{node.Spec.PbmPort}" : "no member";

    /// <summary>Only those on which the application listens.</summary>
    private static string NamedPortsOf(NodeSpec node) =>
        string.Concat(node.NamedPorts?.Where(port => !FreePorts.IsFree(port.Value)).Select(port => $"  {port.Key} {port.Value}") ?? []);

    private static string HttpOf(NodeSpec node) =>
        node.AppPort is { } port && FreePorts.IsFree(port) ? $"no HTTP on port {port}" : $"{node.AppHttp ?? node.Http}";

    /// <summary>Brings back n1 to n<paramref name="count"/>, or all nodes, with the options that the cluster was started with.</summary>
    private static async Task<int> CompleteAsync(ClusterHome home, int? count, string[] ignored, CancellationToken cancellation)
    {
        if (ignored.Length > 0)
        {
            Warn($"{Names.Of(ignored)} cannot change the existing cluster. "
                + $"Run cluster.sh down and then cluster.sh up {count ?? home.Nodes.Count} with your options. The data is kept.");
        }

        var extra = home.Alive.Where(node => node.Spec.Number > count).Select(node => node.Name).ToList();
        if (extra.Count > 0)
            Warn($"up {count} does not stop {Names.Of(extra)}. Use: cluster.sh stop {extra[0]}");

        if (home.Alive.Count == 0)
            await TakeCurrentCodeAsync(home, cancellation);

        var repair = new ClusterRepair(home, count);
        foreach (var name in await repair.ResumeAsync(cancellation))
            Console.WriteLine($"Resumed {name}.");

        var starter = await repair.LaunchAsync(cancellation);
        DefaultHome.Remember(home.Folder);
        var isReady = false;
        await StartProgress.ShowAsync("up", async progress => isReady = await starter.WaitAsync(progress, cancellation));
        if (starter.Started.Count > 0)
            Console.WriteLine($"Started {Names.Of(starter.Started)}.");
        SideProcesses.PrintDashboard(home);
        var running = Names.Of(home.Running.Select(node => node.Name));
        Console.WriteLine(isReady ? $"The cluster is up: {running}." : "The nodes are running, but not all are ready.");
        Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
        if (OldCode.Describe(OldCode.NodesOf(home)) is { } notice)
            Console.WriteLine(notice);
        return isReady ? CommandAction.Done : CommandAction.Failed;
    }

    /// <summary>A cluster that is down starts with the current code, as <c>dotnet run</c> does.</summary>
    private static async Task TakeCurrentCodeAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Spec.App is not { } app)
            return;

        if (app.Builds.Any(OldCode.HasEdits))
            await AppBuilds.RebuildAsync(home, cancellation);
        using (await home.LockAsync(cancellation))
        {
            foreach (var node in home.Nodes.Except(home.Alive))
                node.ForgetBuild();
        }

        await PrintNoticeAsync(home, home.Spec, cancellation);
    }

    private static async Task PrintNoticeAsync(ClusterHome home, ClusterSpec spec, CancellationToken cancellation)
    {
        foreach (var line in LaunchNotice.Of(home, spec))
            Console.WriteLine(line);
        foreach (var line in await AppDependencies.DescribeAsync(home, spec, cancellation))
            Console.WriteLine(Installation.Current.Hint(line));
    }

    private static void Warn(string text) => Console.Error.WriteLine(Installation.Current.Hint($"Warning: {text}"));
}
