namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Checks that a node that restarts with its data stays out of a healthy majority until it can reach every member.</summary>
internal sealed class JoinMonitor(NodeMonitor monitor, LinkWatch links, FailoverTimes times)
{
    public const string Check = "join";

    /// <summary>For each waiting node, the survivors that it has been unable to reach since it loaded its replica set.</summary>
    private readonly Dictionary<Incarnation, List<Incarnation>> _unreached = [];
    private double _healthyFor;

    public void Sample(IReadOnlyCollection<Incarnation> nodes, List<Incarnation> survivors, double elapsed)
    {
        var isHealthy = survivors.Count > 0 && survivors.TrueForAll(a => a.IsUp && survivors.TrueForAll(b => links.IsPerfect(a, b)));
        _healthyFor = isHealthy ? _healthyFor + elapsed : 0;
        foreach (var node in nodes.Where(each => each is { IsAlive: true, Replicas.Epoch: > 0 }))
        {
            _unreached.TryAdd(node, node.HasJoined ? [] : [.. survivors]);
            // Just after a fault, the survivors may still suspect each other. They then admit any node, to regain a majority.
            var mayBeNeeded = _healthyFor < times.Tolerance
                && nodes.Any(other => other != node && !LinkWatch.IsSilent(other.Node, node.Node));
            _unreached[node].RemoveAll(member => mayBeNeeded || !member.IsAlive || !LinkWatch.IsSilent(member.Node, node.Node));
            if (_unreached[node] is not [var silent, ..])
                continue;
            monitor.Checks.Add(Check);
            if (node.HasJoined)
                monitor.Report(Check, node.Name, $"joined, although it has had no link to {silent.Name} since its restart");
        }
    }
}
