namespace ActorDist.Lab.Simulation.Failover;

/// <summary>
/// No shard keeps two unpaused owners that reach a common node, and no shard stays without an owner beside a connected majority.
/// </summary>
internal sealed class SingleOwnerRule(ConnectionHistory history)
{
    public const string Check = "shards";
    public const double BoundSeconds = 30;

    private readonly Dictionary<string, double> _lastOwned = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _lastUnshared = new(StringComparer.Ordinal);

    /// <summary>Returns the violation, or null.</summary>
    public string? Observe(ClusterSample sample, IEnumerable<string> shards)
    {
        var boundBegan = sample.At - BoundSeconds;
        var majorities = sample.Majorities(sample.AreLinked);
        foreach (var shard in shards)
        {
            _lastOwned.TryAdd(shard, sample.At);
            _lastUnshared.TryAdd(shard, sample.At);
            var owners = sample.OwnersOf(shard);
            if (owners.Exists(IsBesideMajority))
                _lastOwned[shard] = sample.At;
            if (!sample.Nodes.Any(node => owners.Count(owner => sample.AreLinked(node, owner)) > 1))
                _lastUnshared[shard] = sample.At;

            if (_lastUnshared[shard] < boundBegan)
                return $"the shard {shard} has run on {string.Join(" and ", owners.Select(owner => owner.Name))} for {BoundSeconds} s";
            if (_lastOwned[shard] < boundBegan && history.MajoritiesSince(boundBegan).Count > 0)
                return $"the shard {shard} has not run in the connected majority for {BoundSeconds} s";
        }

        return null;

        bool IsBesideMajority(NodeSample owner) =>
            majorities.Exists(majority => sample.IsMajority(majority.FindAll(replica => sample.AreLinked(owner, replica))));
    }
}
