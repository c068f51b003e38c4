using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Replaces the processes of a cluster one at a time, so that the others keep serving.</summary>
internal sealed class RollingRestart
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(10);

    private readonly ClusterHome _home;
    private readonly string[] _names;
    private readonly string? _earlierShutdown;

    /// <summary>Selects the named nodes, or all.</summary>
    /// <exception cref="ClusterException">A name is unknown, or the cluster is down or has a paused node.</exception>
    public RollingRestart(ClusterHome home, string[] names)
    {
        _home = home;
        _ = home.Spec;
        var nodes = names.Length > 0 ? names.Distinct(StringComparer.Ordinal).Select(home.Node) : home.Nodes;
        _names = [.. nodes.Select(node => node.Name)];
        _earlierShutdown = HomeContents.LastShutdown(home);
        if (home.Alive.Count == 0)
            throw new ClusterException("No node is running. Start them with the current code: cluster.sh up");
        if (home.Alive.Except(home.Running).FirstOrDefault() is { } paused)
            throw new ClusterException($"{paused.Name} is paused, so no node could leave or join. Run: cluster.sh resume {paused.Name}");
    }

    /// <exception cref="ClusterException">A link is cut.</exception>
    public async Task RequireHealthyLinksAsync(CancellationToken cancellation)
    {
        if ((await ClusterHealth.ReadAsync(_home, cancellation)).HasCutLinks)
            throw new ClusterException("Links are cut, so no node could leave or join. Run: pbm fault heal");
    }

    /// <summary>
    /// The nodes of each step. Those that are ended or not ready come first, because replacing them takes nothing from the cluster. They
    /// share a step, because they may need each other for a majority. The oldest comes last, so the singletons move only once.
    /// </summary>
    public async Task<IReadOnlyList<string[]>> PlanAsync(CancellationToken cancellation)
    {
        var oldest = (await Witness.FindAsync(_home.Running, cancellation)).View?.OldestName;
        var ready = await Task.WhenAll(_names.Select(name => _home.Node(name).Client.IsReadyAsync(cancellation)));
        string[] broken = [.. _names.Where((_, i) => !ready[i])];
        var serving = _names.Except(broken, StringComparer.Ordinal).OrderBy(name => string.Equals(name, oldest, StringComparison.Ordinal));
        return [.. serving.Select(name => (string[])[name]).Prepend(broken).Where(step => step.Length > 0)];
    }

    /// <summary>Returns when the new processes are ready.</summary>
    /// <exception cref="ClusterException">A node may not stop or did not come back, or the guard found a new problem.</exception>
    public async Task ReplaceAsync(string[] step, NewProblemGuard? guard, IProgress<string> progress, CancellationToken cancellation)
    {
        try
        {
            foreach (var name in step)
                await StopAsync(name, progress, cancellation);
            await StartAsync(step, progress, cancellation);
            if (guard is not null)
                await guard.RequireNoneAsync(progress, cancellation);
        }
        catch (ClusterException e)
        {
            var advice = $"The restart stopped at {Names.Of(step)}. Fix the cause, and repeat it.";
            if (_home.Spec.App?.Previous is not null)
                advice += " To return to the previous build, run: cluster.sh restart --previous";
            throw new ClusterException($"{e.Message}{Environment.NewLine}{advice}", e);
        }
    }

    private async Task StopAsync(string name, IProgress<string> progress, CancellationToken cancellation)
    {
        var node = _home.Node(name);
        if (node.State == NodeState.Ended)
            return;

        // With fewer than three replicas, every restart interrupts the majority.
        if (_home.Spec is { App: null, Replicas: >= 3 } && await node.Client.IsReadyAsync(cancellation))
            await WaitUntilMayStopAsync(node, progress, cancellation);

        progress.Report("leaving");
        Task<bool> leaving;
        using (await _home.LockAsync(cancellation))
        {
            RequireNoShutdown();
            FaultLog.Append(_home, "stop", name);
            leaving = node.EndAsync(ClusterControl.LeaveTimeout, cancellation);
        }

        if (!await leaving)
            await Console.Error.WriteLineAsync($"Warning: {name} did not leave in time and had to be killed.");
    }

    private async Task StartAsync(string[] step, IProgress<string> progress, CancellationToken cancellation)
    {
        var starter = new NodeStarter(_home, step);
        using (await _home.LockAsync(cancellation))
        {
            RequireNoShutdown();
            starter.Prepare();
            foreach (var name in step)
                _home.Node(name).ForgetBuild();
            FaultLog.Append(_home, "start", step);
            await starter.LaunchAsync(cancellation);
        }

        if (!await starter.WaitAsync(progress, cancellation))
            throw new ClusterException($"Started, but not ready: {Names.Of(step)}. {await ClusterHealth.ReadAsync(_home, cancellation)}");

        // The next node may leave only when all the others send their messages to the new process.
        var ready = await Task.WhenAll(_home.Running.Select(async node => await node.Client.IsReadyAsync(cancellation) ? node : null));
        await ClusterControl.WaitUntilUpAsync([.. ready.OfType<NodeProcess>()], new Progress<string>(), cancellation);
    }

    private void RequireNoShutdown()
    {
        if (!string.Equals(HomeContents.LastShutdown(_home), _earlierShutdown, StringComparison.Ordinal))
            throw new ClusterException("The cluster was stopped during the restart.");
    }

    private static async Task WaitUntilMayStopAsync(NodeProcess node, IProgress<string> progress, CancellationToken cancellation)
    {
        var objection = await Polling.UntilNoProblemAsync(AskAsync, ClusterControl.StartTimeout, Interval, cancellation);
        if (objection is not null)
            throw new ClusterException($"{node.Name} may not stop yet: {objection}");

        async Task<string?> AskAsync()
        {
            var at = new Uri(node.Spec.Http, "may-stop");
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, ProbeTimeout, cancellation);
            if (reply.IsDone)
                return null;

            progress.Report("waiting until the other replicas can do without it");
            return $"{reply.Json["reasons"]?[0] ?? reply.Error}";
        }
    }
}
