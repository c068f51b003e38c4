namespace ActorDist.Lab.Simulation.Failover;

/// <summary>The cluster as a failure detector can know it: a fault shows only after it has lasted for some time.</summary>
/// <param name="detectionSeconds">A link that broke more recently still works, and a process that stopped more recently still runs.</param>
internal sealed class DetectedFaults(double detectionSeconds)
{
    private readonly Dictionary<string, (NodeSample Node, double At)> _lastRunning = new(StringComparer.Ordinal);
    private Dictionary<(string From, string To), double> _brokenSince = [];

    /// <summary>Returns the sample without the faults that are too recent.</summary>
    public ClusterSample Observe(ClusterSample sample)
    {
        foreach (var node in sample.Nodes)
            _lastRunning[node.Name] = (node, sample.At);
        _brokenSince = sample.BrokenLinks.ToDictionary(link => link, link => _brokenSince.GetValueOrDefault(link, sample.At));

        var detectedUntil = sample.At - detectionSeconds;
        var running = _lastRunning.Values.Where(last => last.At > detectedUntil).Select(last => last.Node);
        var broken = sample.BrokenLinks.Where(link => _brokenSince[link] <= detectedUntil);
        return sample with { Nodes = [.. running], BrokenLinks = broken.ToHashSet() };
    }
}
