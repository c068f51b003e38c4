using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The Rebuild button, which does what <c>restart</c> does. It admits one press at a time. Thread-safe.</summary>
/// <param name="shutdown">Ends the rebuild. Closing the page does not.</param>
internal sealed class AppRebuild(CancellationToken shutdown) : IProgress<string>
{
    private readonly Lock _gate = new();
    private volatile RebuildState? _latest;
    private volatile string _title = "";

    /// <summary>Null before the first press. It may hold local paths and source code, so only a live page gets it.</summary>
    public RebuildState? Latest => _latest;

    /// <exception cref="ClusterException">Another rebuild is running, or the build or a start failed.</exception>
    public async Task RunAsync(ClusterHome home)
    {
        lock (_gate)
        {
            if (_latest is { Doing: not null })
                throw new ClusterException("A rebuild is already running, so this press did nothing.");
            _latest = new RebuildState("building", Error: null);
        }

        var error = "The rebuild failed. The dashboard's log has the reason.";
        try
        {
            await ReplaceNodesAsync(home);
            error = null;
        }
        catch (ClusterException e)
        {
            error = Installation.Current.Hint(e.Message);
            throw;
        }
        finally
        {
            _latest = new RebuildState(Doing: null, error);
        }
    }

    public void Report(string value) => _latest = new RebuildState($"{_title}: {value}", Error: null);

    private async Task ReplaceNodesAsync(ClusterHome home)
    {
        // If the last build has crashed every node, this button must still bring the fix.
        if (home.Alive.Count == 0)
        {
            await AppBuilds.RebuildAsync(home, shutdown);
            await StartAllAsync(home);
            return;
        }

        var restart = new RollingRestart(home, names: []);
        await restart.RequireHealthyLinksAsync(shutdown);
        await AppBuilds.RebuildAsync(home, shutdown);
        var guard = await NewProblemGuard.StartAsync(home, shutdown);
        foreach (var step in await restart.PlanAsync(shutdown))
        {
            _title = $"restarting {Names.Of(step)}";
            await restart.ReplaceAsync(step, guard, this, shutdown);
        }
    }

    private async Task StartAllAsync(ClusterHome home)
    {
        _title = "starting";
        using (await home.LockAsync(shutdown))
        {
            foreach (var node in home.Nodes.Except(home.Alive))
                node.ForgetBuild();
        }

        var starter = await new ClusterRepair(home, count: null).LaunchAsync(shutdown);
        if (!await starter.WaitAsync(this, shutdown))
            throw new ClusterException("The build succeeded, but not all nodes are ready. Press Repair.");
    }
}

/// <summary>A rebuild as <c>rebuild.js</c> reads it. <c>Doing</c> is null once it has ended.</summary>
internal sealed record RebuildState(string? Doing, string? Error);
