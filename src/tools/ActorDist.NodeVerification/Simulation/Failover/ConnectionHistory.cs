namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>Remembers since when each pair of processes has been running with a working link.</summary>
internal sealed class ConnectionHistory
{
    private Dictionary<Pair, double> _connectedSince = [];
    private ClusterSample? _latest;

    public void Observe(ClusterSample sample)
    {
        var connected =
            from one in sample.Nodes
            from other in sample.Nodes
            where sample.AreLinked(one, other)
            select Pair.Of(one, other);
        _connectedSince = connected.ToDictionary(pair => pair, pair => _connectedSince.GetValueOrDefault(pair, sample.At));
        _latest = sample;
    }

    /// <summary>The replica majorities that have been running and fully connected from this time until the latest sample.</summary>
    public List<List<NodeSample>> MajoritiesSince(double time) =>
        _latest?.Majorities((one, other) => _connectedSince.TryGetValue(Pair.Of(one, other), out var since) && since <= time) ?? [];

    private sealed record Pair(string One, int OneStart, string Other, int OtherStart)
    {
        public static Pair Of(NodeSample one, NodeSample other) => new(one.Name, one.Start, other.Name, other.Start);
    }
}
