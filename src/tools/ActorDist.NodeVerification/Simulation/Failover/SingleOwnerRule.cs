namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>No shard keeps two unpaused owners, and no shard stays without an owner beside a connected majority.</summary>
/// <remarks>
/// Two owners count if one can know of the other: they reach a common node, or one was cut off from a majority that is still connected.
/// If a majority forms only later behind a partition, no message can tell the old owner.
/// </remarks>
internal sealed class SingleOwnerRule(ConnectionHistory history)
{
    public const string Check = "shards";
    public const double BoundSeconds = 30;

    private readonly Dictionary<string, double> _lastOwned = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _lastUnshared = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Name, int Start), double> _lastBesideReplicas = [];

    /// <summary>Returns the violation, or null.</summary>
    public string? Observe(ClusterSample sample, IEnumerable<string> shards)
    {
        var boundBegan = sample.At - BoundSeconds;
        var majorities = sample.Majorities(sample.AreLinked);
        NoteWhoKnowsTheReplicas(sample);
        foreach (var shard in shards)
        {
            _lastOwned.TryAdd(shard, sample.At);
            _lastUnshared.TryAdd(shard, sample.At);
            var owners = sample.OwnersOf(shard);
            if (owners.Exists(IsBesideMajority))
                _lastOwned[shard] = sample.At;
            if (!IsShared(owners))
                _lastUnshared[shard] = sample.At;

            if (_lastUnshared[shard] < boundBegan)
                return $"the shard {shard} has run on {string.Join(" and ", owners.Select(owner => owner.Name))} for {BoundSeconds} s";
            if (_lastOwned[shard] < boundBegan && history.MajoritiesSince(boundBegan).Count > 0)
                return $"the shard {shard} has not run in the connected majority for {BoundSeconds} s";
        }

        return null;

        bool IsShared(List<NodeSample> owners)
        {
            if (owners.Count < 2)
                return false;

            var reachCommonNode = sample.Nodes.Any(node => owners.Count(owner => sample.AreLinked(node, owner)) > 1);
            return reachCommonNode || owners.Exists(owner => !IsBesideMajority(owner) && KnewTheMajority(owner));
        }

        bool IsBesideMajority(NodeSample owner) =>
            majorities.Exists(majority => sample.IsMajority(majority.FindAll(replica => sample.AreLinked(owner, replica))));
    }

    /// <summary>A replica without shards may not have joined, and its peers then cannot tell on which side of a partition it is.</summary>
    private void NoteWhoKnowsTheReplicas(ClusterSample sample)
    {
        var replicas = sample.Nodes.Where(sample.IsReplica).ToList();
        if (replicas.Exists(replica => replica.Shards.Count == 0))
            return;

        foreach (var node in sample.Nodes.Where(node => replicas.TrueForAll(replica => sample.AreLinked(node, replica))))
            _lastBesideReplicas[(node.Name, node.Start)] = sample.At;
    }

    private bool KnewTheMajority(NodeSample owner) => _lastBesideReplicas.TryGetValue((owner.Name, owner.Start), out var at)
        && history.MajoritiesSince(at).Count > 0;
}
