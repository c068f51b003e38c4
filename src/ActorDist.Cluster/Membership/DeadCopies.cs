namespace ActorDist.Cluster.Membership;

/// <summary>
/// Finds the dead processes that ran on a copy of a living node's disk. A copy has a higher incarnation, so peers would address it instead
/// of the original until Akka removes it. It does no I/O, and is not thread-safe.
/// </summary>
internal sealed class DeadCopies
{
    /// <summary>
    /// How long the original must keep announcing itself while the copy is silent, in milliseconds. If the copy had taken over, the
    /// original is outdated, and is refused within this time.
    /// </summary>
    public const long Silence = 4_000;

    /// <summary>By a copy's address, when the original first announced itself after it.</summary>
    private readonly Dictionary<string, long> _silentSince = new(StringComparer.Ordinal);

    /// <summary>Records a node's announcement, and returns the addresses of the members that it shows to be dead copies.</summary>
    public List<string> Hear(NodeDescription node, IEnumerable<NodeDescription> members, long now)
    {
        _silentSince.Remove(node.Address);
        List<string> dead = [];
        foreach (var copy in members.Where(member => Hides(member, node)))
        {
            _silentSince.TryAdd(copy.Address, now);
            if (now - _silentSince[copy.Address] >= Silence)
                dead.Add(copy.Address);
        }

        return dead;
    }

    public void Forget(string address) => _silentSince.Remove(address);

    private static bool Hides(NodeDescription member, NodeDescription node)
    {
        var isSameReplica = string.Equals(member.DiskId, node.DiskId, StringComparison.Ordinal)
            && string.Equals(member.Name, node.Name, StringComparison.Ordinal);
        var isOtherProcess = !string.Equals(member.Address, node.Address, StringComparison.Ordinal);
        return isSameReplica && isOtherProcess && member.Incarnation >= node.Incarnation;
    }
}
