using System.Diagnostics;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses.Clocks;
using ActorDist.Harness.Nemeses.Links;
using ActorDist.Harness.Nemeses.Machines;
using ActorDist.Harness.Nemeses.Nodes;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses;

/// <summary>Injects faults into a cluster and records them with their evidence.</summary>
internal sealed class FaultyCluster(ClusterHome home, ILinks links, RunRecorder run)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);

    /// <summary>The maximum extension of a fault while required observations are missing.</summary>
    private static readonly TimeSpan Longer = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan EndPatience = TimeSpan.FromMinutes(3);

    /// <summary>The heal timeout after cancellation. It is short, because stopping the cluster ends all faults anyway.</summary>
    private static readonly TimeSpan StoppedPatience = TimeSpan.FromSeconds(5);

    /// <summary>The link fault injector.</summary>
    public ILinks Links => links;

    /// <summary>Looks up a node by name.</summary>
    public NodeProcess Node(string name) => home.Node(name);

    /// <summary>Whether there is a node of that name, and it runs.</summary>
    public bool IsRunning(string name) => home.Running.Any(node => string.Equals(node.Name, name, StringComparison.Ordinal));

    /// <summary>Starts a node and waits until it is ready.</summary>
    /// <param name="name">The node.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="through">An optional wrapper command that execs the node.</param>
    /// <exception cref="ClusterException">The node exited or timed out.</exception>
    public Task StartAsync(string name, CancellationToken cancellation, IReadOnlyList<string>? through = null) =>
        new ClusterControl(home).StartAsync(name, new Progress<string>(), cancellation, through);

    /// <summary>Starts a node without waiting.</summary>
    /// <param name="name">The node.</param>
    /// <param name="through">An optional wrapper command that execs the node.</param>
    /// <exception cref="ClusterException">It runs already, or a port is taken.</exception>
    public void Launch(string name, IReadOnlyList<string>? through = null)
    {
        var others = home.Running.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal)).Select(node => node.Spec).ToList();
        home.Node(name).Start(home.Spec, others.Count > 0 ? others : home.Spec.Seeds(), through);
    }

    /// <summary>Starts a node with its configured seed nodes, running or not, and does not wait.</summary>
    /// <exception cref="ClusterException">It runs already, or a port is taken.</exception>
    public void LaunchAsConfigured(string name) => home.Node(name).Start(home.Spec, home.Spec.Seeds());

    /// <summary>The name that the next machine gets.</summary>
    public string NewName => $"n{home.Nodes.Max(node => node.Spec.Number) + 1}";

    /// <summary>Forgets a node that has ended for good.</summary>
    public void Forget(string name) =>
        home.Save(home.Spec with { Nodes = [.. home.Spec.Nodes.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal))] });

    /// <summary>Changes the replica set through an unaffected node.</summary>
    /// <returns>The new replica set.</returns>
    /// <exception cref="ClusterException">The change timed out.</exception>
    public Task<IReadOnlyList<string>> ChangeReplicasAsync(IReadOnlyList<string> add, IReadOnlyList<string> remove, CancellationToken cancellation) =>
        ReplicaSet.ChangeAsync(home.Nodes, add, remove, cancellation);

    /// <summary>Adds a wiped node back to the replica set.</summary>
    /// <exception cref="ClusterException">It did not become a replica.</exception>
    public Task TakeInAsync(string name, CancellationToken cancellation) => ChangeReplicasAsync([name], [], cancellation);

    /// <summary>Injects and records a fault.</summary>
    /// <exception cref="ClusterException">The injection failed.</exception>
    public async Task BeginAsync(Fault fault, CancellationToken cancellation)
    {
        string? seen;
        try
        {
            seen = await fault.BeginAsync(this, cancellation);
        }
        catch (Exception e) when (e is ClusterException or HttpRequestException or IOException)
        {
            // Keep only the first line. The rest is the tail of a node's log.
            run.FaultNotMade(fault.What, e.Message.Split(Environment.NewLine)[0]);
            throw e as ClusterException ?? new ClusterException($"{fault.What}: {e.Message}", e);
        }

        run.FaultBegan(fault.On, fault.What, ShapeOf(fault));
        run.Say("broken", fault.What);
        if (seen is not null)
            run.Observed(fault.On, seen);
    }

    /// <summary>Heals a fault.</summary>
    /// <returns>New evidence of its effect, or null.</returns>
    /// <exception cref="ClusterException">The fault could not be healed.</exception>
    public async Task<string?> EndAsync(Fault fault, CancellationToken cancellation)
    {
        string? seen;
        try
        {
            seen = await fault.EndAsync(this, cancellation);
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            throw new ClusterException($"not ended: {fault.What}: {e.Message}", e);
        }

        run.FaultsEnded(fault.On, seen);
        return seen;
    }

    /// <summary>Injects overlapping faults, then heals them together.</summary>
    /// <param name="faults">The faults.</param>
    /// <param name="lasts">The minimum duration.</param>
    /// <param name="watch">Called after the injection. The faults are extended, up to a limit, until the predicate that it returns is
    /// true.</param>
    /// <param name="cancellation">Heals the faults early.</param>
    /// <exception cref="ClusterException">A fault could not be injected or healed.</exception>
    /// <exception cref="UnsafeNodeException">A node behaved unsafely.</exception>
    public async Task MakeAsync(IReadOnlyList<Fault> faults, TimeSpan lasts, Func<Func<bool>> watch, CancellationToken cancellation)
    {
        List<Fault> begun = [];
        ClusterException? notEnded;
        try
        {
            foreach (var fault in faults)
            {
                begun.Add(fault);
                await BeginAsync(fault, cancellation);
            }

            var isSeen = watch();
            for (var clock = Stopwatch.StartNew(); clock.Elapsed < lasts || (!isSeen() && clock.Elapsed < lasts + Longer);)
            {
                await Task.Delay(Interval, cancellation);
                foreach (var fault in faults)
                    await KeepUpAsync(fault, cancellation);
            }
        }
        finally
        {
            notEnded = await EndAllAsync(begun, cancellation.IsCancellationRequested ? StoppedPatience : EndPatience);
        }

        if (notEnded is not null)
            throw notEnded;
    }

    private FaultShape ShapeOf(Fault fault)
    {
        string[] nodes = [.. home.Nodes.Select(node => node.Name)];
        return fault switch
        {
            BrokenLinks broken => FaultShape.OfLinks(
                broken.Faults is [LinkFault.Slow slow, ..] ? slow.Delay ?? "slow" : "cut", broken.Faults.SelectMany(each => each.On(nodes))),
            WrongClock => new FaultShape("wrong clock", [.. nodes.Where(node => WrongClock.ClockOf(node).Equals(fault.On, StringComparison.Ordinal))]),
            _ => new FaultShape(fault switch { KilledNode => "dead", PausedNode => "paused", _ => "faulty" }, [fault.On]),
        };
    }

    private async Task KeepUpAsync(Fault fault, CancellationToken cancellation)
    {
        try
        {
            if (await fault.KeepUpAsync(this, cancellation) is { } seen)
                run.Observed(fault.On, seen);
        }
        catch (HttpRequestException)
        {
            // The node is busy, or restarting after a partition. The evidence so far is kept.
        }
    }

    /// <summary>
    /// Heals faults concurrently, because one node may need another to rejoin. Returns the first failure instead of throwing, so that it
    /// cannot mask an earlier finding.
    /// </summary>
    private async Task<ClusterException?> EndAllAsync(IEnumerable<Fault> faults, TimeSpan patience)
    {
        var ended = await Task.WhenAll(faults.Select(fault => EndWithinAsync(fault, patience)));
        return ended.FirstOrDefault(notEnded => notEnded is not null);
    }

    private async Task<ClusterException?> EndWithinAsync(Fault fault, TimeSpan patience)
    {
        using var bound = new CancellationTokenSource(patience);
        try
        {
            await EndAsync(fault, bound.Token);
            run.Say("mended", fault.On);
            return null;
        }
        catch (ClusterException e)
        {
            return e;
        }
        catch (OperationCanceledException e) when (bound.IsCancellationRequested)
        {
            return new ClusterException($"not ended within {patience.TotalSeconds:0} s: {fault.What}", e);
        }
    }
}
