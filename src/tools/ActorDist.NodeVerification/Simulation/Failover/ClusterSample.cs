namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>The true state of a simulated cluster at one moment. It holds no node's opinion of another's health.</summary>
/// <param name="At">The time in seconds.</param>
/// <param name="Nodes">The processes that run and are not paused.</param>
/// <param name="BrokenLinks">The links that lose messages or are too slow, each as the name of its sender and its receiver.</param>
/// <param name="ReplicaSets">The disks of the replica set. There are two sets during a change, and none before the bootstrap.</param>
internal sealed record ClusterSample(
    double At,
    IReadOnlyList<NodeSample> Nodes,
    IReadOnlySet<(string From, string To)> BrokenLinks,
    IReadOnlyList<IReadOnlyList<string>> ReplicaSets)
{
    /// <summary>The processes that are alive but not among <see cref="Nodes"/>: they are paused, or their disk is full.</summary>
    public IReadOnlyList<(string Name, int Start)> Stalled { get; init; } = [];

    /// <summary>The nodes that a running node lists as members.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    public bool AreLinked(NodeSample one, NodeSample other) =>
        !BrokenLinks.Contains((one.Name, other.Name)) && !BrokenLinks.Contains((other.Name, one.Name));

    public bool IsReplica(NodeSample node) => ReplicaSets.Any(set => set.Contains(node.Disk, StringComparer.Ordinal));

    public List<NodeSample> OwnersOf(string shard) => [.. Nodes.Where(node => node.Shards.Contains(shard))];

    /// <summary>
    /// Whether the node's Akka cluster has no majority of the replicas, and another one exists. Two never merge, so its members must
    /// restart, however well they are connected.
    /// </summary>
    public bool IsInSplitMinority(string name)
    {
        var members = Nodes.Where(node => node.Lists(node)).ToList();
        if (members.Find(node => string.Equals(node.Name, name, StringComparison.Ordinal)) is not { } self)
            return false;
        return !IsMajority([.. Nodes.Where(self.Lists)]) && members.Exists(other => !self.Lists(other) && !other.Lists(self));
    }

    /// <summary>The fully connected groups of replicas that hold a majority. No group is part of another.</summary>
    public List<List<NodeSample>> Majorities(Func<NodeSample, NodeSample, bool> areConnected)
    {
        List<List<NodeSample>> groups = [[]];
        foreach (var replica in Nodes.Where(node => IsReplica(node) && areConnected(node, node)))
        {
            var extended = groups.ConvertAll(group => group.Where(other => areConnected(replica, other)).Append(replica).ToList());
            foreach (var group in extended)
            {
                if (groups.Exists(larger => group.TrueForAll(larger.Contains)))
                    continue;
                groups.RemoveAll(smaller => smaller.TrueForAll(group.Contains));
                groups.Add(group);
            }
        }

        return groups.FindAll(IsMajority);
    }

    public bool IsMajority(List<NodeSample> group)
    {
        var disks = group.Select(node => node.Disk).ToHashSet(StringComparer.Ordinal);
        return ReplicaSets.Count > 0 && ReplicaSets.All(set => 2 * set.Count(disks.Contains) > set.Count);
    }
}

/// <param name="Name">The node's name.</param>
/// <param name="Start">Counts the node's actor systems.</param>
/// <param name="Disk">The ID of its data directory.</param>
/// <param name="Shards">The shard actors in its actor tree, each as <c>type/number</c>.</param>
internal sealed record NodeSample(string Name, int Start, string Disk, IReadOnlySet<string> Shards)
{
    /// <summary>The running nodes whose current actor system is a member of this node's Akka cluster.</summary>
    public IReadOnlyList<string> Fellows { get; init; } = [];

    public bool Lists(NodeSample other) => Fellows.Contains(other.Name, StringComparer.Ordinal);
}
