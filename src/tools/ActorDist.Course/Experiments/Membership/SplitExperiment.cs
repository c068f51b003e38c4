using System.Diagnostics;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>
/// Base class of the split brain experiments. Exactly one side must survive, and it must serve every shard if it has a majority of the
/// replicas. No member may be removed while it is still running, and no process may exit.
/// </summary>
internal abstract class SplitExperiment : IClusterExperiment
{
    /// <summary>The number of requests that populate the shards. The probability that any of 50 shards gets none is below 2 %.</summary>
    private const int Requests = 400;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <inheritdoc/>
    public abstract string Claim { get; }

    /// <inheritdoc/>
    public abstract string Explanation { get; }

    /// <inheritdoc/>
    public virtual ClusterSpec Cluster => ClusterSpec.Of(5, "demo", freePorts: true, ["actordist.faults.enabled=on"]);

    /// <summary>The nodes that must survive. Any other survivor must be in their cluster.</summary>
    protected abstract IReadOnlyList<NodeProcess> Survivors(IReadOnlyList<NodeProcess> nodes);

    /// <summary>Whether the fault ends, so that all nodes must be members again.</summary>
    protected virtual bool Heals => false;

    /// <summary>The nodes that must lose their membership.</summary>
    protected virtual IReadOnlyList<NodeProcess> Losers(IReadOnlyList<NodeProcess> nodes) => [.. nodes.Except(Survivors(nodes))];

    /// <summary>Injects the fault, and heals it if the experiment calls for that.</summary>
    /// <returns>An observation that contradicts the claim, or null.</returns>
    protected abstract Task<string?> SplitAsync(ExperimentCluster cluster, CancellationToken cancellation);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (survivors, losers) = (Survivors(cluster.Nodes), Losers(cluster.Nodes));
        var (requests, auditor) = (Workload.Audited(seed: 1, groups: 16).Take(Requests).ToList(), new Auditor());
        await new RequestFlow([.. cluster.Nodes.Select(node => node.Client)], Stopwatch.StartNew()) { Auditor = auditor }
            .SendAsync(requests.ToAsyncEnumerable(), cancellation);

        var clock = Stopwatch.StartNew();
        var watch = new SplitWatch(cluster.Nodes, clock);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var watching = watch.RunAsync(stop.Token);
        var (isSettled, isServed) = (false, false);
        string? contradiction;
        try
        {
            contradiction = await SplitAsync(cluster, cancellation);
            // A premature removal already decides the verdict, so stop waiting.
            isSettled = contradiction is null && await Polling.UntilAsync(
                async token => watch.TooEarly.Count > 0 || await IsSettledAsync(token),
                ExperimentCluster.Patience,
                Interval,
                cancellation);
            isServed = isSettled && watch.TooEarly.Count == 0 && await ServesAsync([.. requests.Select(request => request.RequestId)], survivors, cancellation);
        }
        finally
        {
            await stop.CancelAsync();
            await watching;
        }

        // A node counts its dropped frames anew after a restart, so treat the restart itself as evidence of the partition.
        if (watch.Ended.Count > 0)
            cluster.Observed($"{Names.Of(watch.Ended.Select(node => node.Name))} left the cluster");
        foreach (var node in watch.Ended)
            cluster.Say("ended", $"{node.Name} stopped its shards after {watch.EndOf(node)!.Value.TotalSeconds:0.0} s");
        if (watch.Margin is { } gap)
            cluster.Say("margin", $"{gap.TotalSeconds:0.0} s between the stop of a node's shards and its removal from the cluster");
        cluster.Say("lives", Names.Of(watch.Living.Select(node => node.Name)));

        List<(string, long)> counts =
        [
            ("nodes", cluster.Nodes.Count),
            ("living", watch.Living.Count),
            ("settled and served after ms", (long)clock.Elapsed.TotalMilliseconds),
        ];
        if (watch.Margin is { } margin)
            counts.Add(("margin in ms", (long)margin.TotalMilliseconds));
        if (FindViolation() is { } violation)
            return Finding.Violated(violation, [.. counts]);
        if (2 * survivors.Count <= cluster.Nodes.Count)
            return Finding.Held([.. counts]);
        return Finding.Held([.. counts]).Given(await auditor.FinishAsync(survivors, cloud: null, cancellation));

        async Task<bool> IsSettledAsync(CancellationToken token) =>
            losers.All(node => watch.EndOf(node) is not null) && await SplitWatch.AgreeAsync(Heals ? cluster.Nodes : watch.Living, token);

        string? FindViolation()
        {
            if (watch.Ended.Intersect(survivors).Select(node => node.Name).ToList() is [_, ..] wrongSide)
                return $"{Names.Of(wrongSide)} left the cluster on the side that should have survived";
            if (cluster.Nodes.Where(node => node.State == NodeState.Ended).Select(node => node.Name).ToList() is [_, ..] exited)
                return $"{Names.Of(exited)} exited instead of waiting for the cluster";
            if ((contradiction ?? watch.TooEarly.ElementAtOrDefault(0)) is { } observed)
                return observed;
            if (!isSettled)
                return $"the nodes do not form one cluster after {ExperimentCluster.Patience.TotalSeconds:0} s";
            return isServed ? null : NotServed;
        }
    }

    /// <summary>The reason reported if <see cref="ServesAsync"/> returns false.</summary>
    protected virtual string NotServed => "a shard did not answer on the surviving side";

    /// <summary>Checks the surviving side. By default, the owner of every earlier request must answer.</summary>
    protected virtual Task<bool> ServesAsync(
        IReadOnlyList<string> requestIds, IReadOnlyList<NodeProcess> survivors, CancellationToken cancellation) =>
        FailoverProbe.WaitAsync(requestIds, [.. survivors.Select(node => node.Client)], ExperimentCluster.Patience, cancellation);
}
