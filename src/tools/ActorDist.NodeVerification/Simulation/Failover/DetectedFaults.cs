namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>The cluster as a failure detector can know it. A dead process is gone at once, but a silence shows only after a time.</summary>
/// <param name="detectionSeconds">Two processes count as connected until they have been silent for this long, for any reason.</param>
internal sealed class DetectedFaults(double detectionSeconds)
{
    private readonly Dictionary<string, NodeSample> _lastSamples = new(StringComparer.Ordinal);
    private readonly Dictionary<(string From, string To), double> _lastConnected = [];

    /// <summary>Returns the sample without the stalls and broken links that are too recent.</summary>
    public ClusterSample Observe(ClusterSample sample)
    {
        foreach (var node in sample.Nodes)
        {
            _lastSamples[node.Name] = node;
            foreach (var peer in sample.Nodes.Where(peer => sample.AreLinked(node, peer)))
                _lastConnected[(node.Name, peer.Name)] = sample.At;
        }

        var unnoticedStalls = _lastSamples.Values
            .Where(node => sample.Stalled.Contains((node.Name, node.Start)) && IsRecent(node.Name, node.Name));
        List<NodeSample> nodes = [.. sample.Nodes, .. unnoticedStalls];
        var silentLinks =
            from sender in nodes
            from receiver in nodes
            where !IsRecent(sender.Name, receiver.Name)
            select (sender.Name, receiver.Name);
        return sample with { Nodes = nodes, BrokenLinks = silentLinks.ToHashSet() };

        bool IsRecent(string from, string to) => _lastConnected.TryGetValue((from, to), out var at) && sample.At - at < detectionSeconds;
    }
}
