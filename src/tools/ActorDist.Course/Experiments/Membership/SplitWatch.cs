using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>
/// Records when each node's actor system ends and when each peer sees it removed. Removing a running member risks two active owners. All
/// nodes must start in one cluster.
/// </summary>
internal sealed class SplitWatch(IReadOnlyList<NodeProcess> nodes, Stopwatch clock)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);
    private readonly ConcurrentDictionary<string, TimeSpan> _ended = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Viewer, string Member), Removal> _removals = new();
    private readonly Dictionary<NodeProcess, long?> _incarnations = nodes.ToDictionary(node => node, node => node.Incarnation);

    /// <summary>When a node's first actor system was seen to have ended; null while it runs.</summary>
    public TimeSpan? EndOf(NodeProcess node) => _ended.TryGetValue(node.Name, out var at) ? at : null;

    /// <summary>The nodes whose first actor system has ended.</summary>
    public IReadOnlyList<NodeProcess> Ended => [.. nodes.Where(node => _ended.ContainsKey(node.Name))];

    /// <summary>The nodes that still have their first actor system.</summary>
    public IReadOnlyList<NodeProcess> Living => [.. nodes.Where(node => !_ended.ContainsKey(node.Name))];

    /// <summary>Describes each removal of a node that was still running.</summary>
    public IReadOnlyList<string> TooEarly =>
    [
        .. _removals.Where(pair => pair.Value.State == NodeState.Running)
            .Select(pair =>
                $"{pair.Key.Viewer} removed {pair.Key.Member} at {pair.Value.At.TotalSeconds:0.00} s, while that node was still running"),
    ];

    /// <summary>The shortest time from the end of an actor system to its removal by a survivor, or null if there was none.</summary>
    public TimeSpan? Margin => _removals
        .Where(pair => pair.Value.State == NodeState.Ended && !_ended.ContainsKey(pair.Key.Viewer))
        .Select(pair => _ended.TryGetValue(pair.Key.Member, out var end) ? pair.Value.At - end : (TimeSpan?)null)
        .Min();

    /// <summary>Whether each of these nodes sees exactly these as members, all Up and reachable.</summary>
    public static async Task<bool> AgreeAsync(IReadOnlyList<NodeProcess> members, CancellationToken cancellation)
    {
        var names = members.Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var node in members)
        {
            if (await MembersAsync(node, cancellation) is not { Unreachable.Count: 0 } view || !view.Members.All(member => member.IsUp))
                return false;
            if (!names.SetEquals(view.Members.Select(member => member.Name)))
                return false;
        }

        return members.Count > 0;
    }

    /// <summary>Watches until it is stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await Task.WhenAll(nodes.SelectMany(node => (Task[])[WatchEndAsync(node, stop), WatchMembersAsync(node, stop)]));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The experiment is over.
        }
    }

    private static async Task<MembersView?> MembersAsync(NodeProcess node, CancellationToken cancellation)
    {
        try
        {
            return await node.Client.MembersAsync(cancellation);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private NodeState StateOf(NodeProcess node) => node.Incarnation == _incarnations[node] ? node.State : NodeState.Ended;

    private async Task WatchEndAsync(NodeProcess node, CancellationToken stop)
    {
        while (StateOf(node) != NodeState.Ended)
            await Task.Delay(Interval, stop);
        _ended.TryAdd(node.Name, clock.Elapsed);
    }

    private async Task WatchMembersAsync(NodeProcess viewer, CancellationToken stop)
    {
        while (StateOf(viewer) != NodeState.Ended)
        {
            // Ignore a node that no longer sees itself as Up. It is shutting down and cannot take over.
            if (await MembersAsync(viewer, stop) is { } view && view.Member(viewer.Name) is { IsUp: true })
            {
                foreach (var other in nodes.Where(other => view.Member(other.Name) is null && !_removals.ContainsKey((viewer.Name, other.Name))))
                    _removals.TryAdd((viewer.Name, other.Name), new Removal(clock.Elapsed, StateOf(other)));
            }

            await Task.Delay(Interval, stop);
        }
    }

    private sealed record Removal(TimeSpan At, NodeState State);
}
