using System.Diagnostics;
using ActorDist.Lab.Nemeses.Clocks;
using ActorDist.Lab.Nemeses.Links;
using ActorDist.Lab.Nemeses.Machines;
using ActorDist.Lab.Nemeses.Nodes;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses;

/// <summary>A cluster in which faults are made; the run keeps them, with what was seen of each.</summary>
/// <param name="home">The cluster.</param>
/// <param name="links">What breaks the links between its nodes.</param>
/// <param name="run">Keeps what happens.</param>
internal sealed class FaultyCluster(ClusterHome home, ILinks links, RunRecorder run)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);

    /// <summary>How long a fault goes on beyond its time for what is to be seen under it.</summary>
    private static readonly TimeSpan Longer = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan EndPatience = TimeSpan.FromMinutes(3);

    /// <summary>Where somebody waits for the end of everything, which ends all faults too.</summary>
    private static readonly TimeSpan StoppedPatience = TimeSpan.FromSeconds(5);

    /// <summary>What breaks links.</summary>
    public ILinks Links => links;

    /// <summary>The node of a name.</summary>
    public NodeProcess Node(string name) => home.Node(name);

    /// <summary>Whether there is a node of that name, and it runs.</summary>
    public bool IsRunning(string name) => home.Running.Any(node => string.Equals(node.Name, name, StringComparison.Ordinal));

    /// <summary>Starts a node and waits until it takes part.</summary>
    /// <param name="name">The node.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <param name="through">A command that prepares its surroundings and then becomes the node (exec); null for none.</param>
    /// <exception cref="ClusterException">It ended, or the time is over.</exception>
    public Task StartAsync(string name, CancellationToken cancellation, IReadOnlyList<string>? through = null) =>
        new ClusterControl(home).StartAsync(name, new Progress<string>(), cancellation, through);

    /// <summary>Starts a node and waits for nothing.</summary>
    /// <param name="name">The node.</param>
    /// <param name="through">A command that prepares its surroundings and then becomes the node (exec); null for none.</param>
    /// <exception cref="ClusterException">It runs already, or a port is taken.</exception>
    public void Launch(string name, IReadOnlyList<string>? through = null)
    {
        var others = home.Running.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal)).Select(node => node.Spec).ToList();
        home.Node(name).Start(home.Spec, others.Count > 0 ? others : home.Spec.Seeds(), through);
    }

    /// <summary>Starts a node with the seeds that it was founded with, whoever runs, and waits for nothing.</summary>
    /// <exception cref="ClusterException">It runs already, or a port is taken.</exception>
    public void LaunchAsConfigured(string name) => home.Node(name).Start(home.Spec, home.Spec.Seeds());

    /// <summary>The name that the next machine gets.</summary>
    public string NewName => $"n{home.Nodes.Max(node => node.Spec.Number) + 1}";

    /// <summary>Forgets a node that has ended for good.</summary>
    public void Forget(string name) =>
        home.Save(home.Spec with { Nodes = [.. home.Spec.Nodes.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal))] });

    /// <summary>Changes the replicas, through a node that is not concerned.</summary>
    /// <returns>The replicas.</returns>
    /// <exception cref="ClusterException">It did not come about.</exception>
    public Task<IReadOnlyList<string>> ChangeReplicasAsync(IReadOnlyList<string> add, IReadOnlyList<string> remove, CancellationToken cancellation) =>
        ReplicaSet.ChangeAsync(home.Nodes, add, remove, cancellation);

    /// <summary>Takes the disk of a node in that was wiped.</summary>
    /// <exception cref="ClusterException">It did not become a replica.</exception>
    public Task TakeInAsync(string name, CancellationToken cancellation) => ChangeReplicasAsync([name], [], cancellation);

    /// <summary>Begins a fault.</summary>
    /// <exception cref="ClusterException">It could not be made.</exception>
    public async Task BeginAsync(Fault fault, CancellationToken cancellation)
    {
        string? seen;
        try
        {
            seen = await fault.BeginAsync(this, cancellation);
        }
        catch (Exception e) when (e is ClusterException or HttpRequestException or IOException)
        {
            // What a node's log ends with stands behind the first line.
            run.FaultNotMade(fault.What, e.Message.Split(Environment.NewLine)[0]);
            throw e as ClusterException ?? new ClusterException($"{fault.What}: {e.Message}", e);
        }

        run.FaultBegan(fault.On, fault.What, ShapeOf(fault));
        run.Say("broken", fault.What);
        if (seen is not null)
            run.Observed(fault.On, seen);
    }

    /// <summary>Ends a fault.</summary>
    /// <returns>What showed until now that it was there; null where nothing new did.</returns>
    /// <exception cref="ClusterException">It is still there.</exception>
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

    /// <summary>Makes faults that overlap, and ends them all at once.</summary>
    /// <param name="faults">The faults.</param>
    /// <param name="lasts">For how long.</param>
    /// <param name="watch">Called when all are made; what it gives says whether all was seen since that is to be seen under them. They go on a while longer where it was not.</param>
    /// <param name="cancellation">Ends them early.</param>
    /// <exception cref="ClusterException">One could not be made, or not be ended.</exception>
    /// <exception cref="UnsafeNodeException">A node did under them what it must never do.</exception>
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
            // Its node is busy, or has ended itself, as one that is cut off does; what was seen of the fault until now is kept.
        }
    }

    /// <summary>
    /// All at once, as whoever mends a cluster would: a node that has gone may be what another one waits for to take part again. One that cannot be
    /// ended does not keep the others from it, nor what was found under them from being known.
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
