using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Cluster.Membership;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>Injects faults across the cluster: directly on this node, and over HTTP on the others.</summary>
internal sealed class FaultClient(FaultSwitch self, IFaultPeers peers, NodeDirectory directory, FaultMemory memory) : IFaults
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The last known description of each node. Downed nodes stay listed, because they may still be running.</summary>
    private readonly ConcurrentDictionary<string, NodeDescription> _known = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public async Task<FaultReport> MakeAsync(FaultShape shape, CancellationToken cancellation)
    {
        var nodes = Nodes();
        var faults = shape.On([.. nodes.Keys]);
        var concerned = faults.SelectMany(fault => (string[])[fault.Link.From, fault.Link.To]).ToHashSet(StringComparer.Ordinal);
        var outcomes = await AskAsync(
            [.. nodes.Values.Where(node => concerned.Contains(node.Name))],
            () => self.Apply(faults),
            (node, ending) => peers.ApplyAsync(node, faults, ending),
            cancellation);
        var applied = outcomes.Where(node => node.Outcome is FaultOutcome.Applied).Select(node => node.Node)
            .ToHashSet(StringComparer.Ordinal);
        // List the faults that did not take effect. A cut needs either end of the link to apply it, and other faults need the sender.
        return new FaultReport(shape.Name, outcomes, faults, [.. faults.Where(fault =>
            !applied.Contains(fault.Link.From) && !(fault.Rule.IsCut && applied.Contains(fault.Link.To)))]);
    }

    /// <inheritdoc/>
    public async Task<FaultReport> HealAsync(CancellationToken cancellation)
    {
        var outcomes = await AskAsync(WithFormerNodes(), self.Heal, HealPeerAsync, cancellation);
        return new FaultReport("heal", [.. outcomes.Where(IsOfInterest)], [], []);
    }

    /// <inheritdoc/>
    public async Task<FaultReport> SkewAsync(string node, TimeSpan skew, CancellationToken cancellation)
    {
        FaultSwitch.CheckSkew(skew);
        var outcomes = await AskAsync([Node(node)], () => self.Skew(skew), (to, ending) => peers.SkewAsync(to, skew, ending), cancellation);
        return new FaultReport("clock", outcomes, [], []);
    }

    /// <inheritdoc/>
    public async Task<FaultReport> BreakAsync(string node, ProcessFault fault, CancellationToken cancellation)
    {
        var outcomes = await AskAsync([Node(node)], () => self.Break(fault), (to, ending) => peers.BreakAsync(to, fault, ending), cancellation);
        if (outcomes[0].Outcome is FaultOutcome.Applied && !string.Equals(node, self.Node, StringComparison.Ordinal))
            self.Record(node, fault);
        return new FaultReport(fault.Name, outcomes, [], []);
    }

    /// <inheritdoc/>
    public async Task<FaultStatus> StatusAsync(CancellationToken cancellation)
    {
        var seen = new ConcurrentBag<NodeFaultStatus>();
        var outcomes = await AskAsync(
            WithFormerNodes(),
            () => seen.Add(self.Status()),
            async (node, ending) => seen.Add(await peers.StatusAsync(node, ending)),
            cancellation);
        return new FaultStatus(
            [.. seen.OrderBy(status => status.Node, StringComparer.Ordinal)],
            [.. outcomes.Where(outcome => outcome.Outcome is not FaultOutcome.Applied && IsOfInterest(outcome))]);
    }

    /// <summary>A node that has just lost its membership refuses connections for a moment, and keeps its faults.</summary>
    private async Task HealPeerAsync(NodeDescription node, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                await peers.HealAsync(node, cancellation);
                return;
            }
            catch (HttpRequestException) when (Stopwatch.GetElapsedTime(started) < self.ControlTimeout * 0.75)
            {
                await Task.Delay(RetryInterval, cancellation);
            }
        }
    }

    private async Task<IReadOnlyList<NodeOutcome>> AskAsync(
        IReadOnlyList<NodeDescription> nodes, Action here, Func<NodeDescription, CancellationToken, Task> there, CancellationToken cancellation)
    {
        return await Task.WhenAll(nodes.Select(AskOneAsync));

        async Task<NodeOutcome> AskOneAsync(NodeDescription node)
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            patience.CancelAfter(self.ControlTimeout);
            try
            {
                if (string.Equals(node.Name, self.Node, StringComparison.Ordinal))
                    here();
                else
                    await there(node, patience.Token);
                return new NodeOutcome(node.Name, FaultOutcome.Applied, Error: null);
            }
            catch (FaultRefusedException e)
            {
                return new NodeOutcome(node.Name, FaultOutcome.Failed, e.Message);
            }
            catch (HttpRequestException e)
            {
                var isUntold = e.HttpRequestError is HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError;
                return new NodeOutcome(node.Name, isUntold ? FaultOutcome.Failed : FaultOutcome.Unknown, e.Message);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                return new NodeOutcome(
                    node.Name, FaultOutcome.Unknown, $"no answer from {node.Http} within {self.ControlTimeout.TotalSeconds:0.#} s");
            }
        }
    }

    /// <summary>
    /// Whether to report the outcome. Failing to reach a removed node is not an error, because a stopped node has no faults left.
    /// </summary>
    private bool IsOfInterest(NodeOutcome outcome) =>
        outcome.Outcome is not FaultOutcome.Failed
        || directory.Nodes.Any(node => string.Equals(node.Name, outcome.Node, StringComparison.Ordinal));

    private NodeDescription Node(string name)
    {
        var nodes = Nodes();
        return nodes.TryGetValue(name, out var found)
            ? found
            : throw new FaultRefusedException($"there is no node '{name}'. Known nodes: {string.Join(", ", nodes.Keys)}");
    }

    /// <summary>A node that is no longer a member may still be running with its faults.</summary>
    private List<NodeDescription> WithFormerNodes() =>
    [
        .. Nodes().Values.Concat(directory.Former.Reverse()).Concat(memory.Nodes)
            .DistinctBy(node => node.Name, StringComparer.Ordinal).OrderBy(node => node.Name, StringComparer.Ordinal),
    ];

    /// <summary>Returns the latest incarnation of every node ever seen, by name.</summary>
    private SortedDictionary<string, NodeDescription> Nodes()
    {
        foreach (var node in directory.Nodes)
            _known.AddOrUpdate(node.Name, node, (_, known) => known.Incarnation > node.Incarnation ? known : node);
        return new SortedDictionary<string, NodeDescription>(_known, StringComparer.Ordinal);
    }
}
