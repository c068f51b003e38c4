using ActorDist.Cluster.Membership.Joining;

namespace ActorDist.Cluster.Membership;

/// <summary>Decides which peers this node works with regardless of Akka's membership. It does no I/O, and is not thread-safe.</summary>
/// <remarks>Akka.Remote has checked the peer's certificate before a greeting arrives.</remarks>
internal sealed class Contacts
{
    /// <summary>How long a greeting proves that its link works, in milliseconds.</summary>
    public const long Lifetime = 3_000;

    /// <summary>How long an answer is repeated, in milliseconds. It outlasts Akka's gate after a lost connection.</summary>
    public const long RepeatFor = 1_000;

    private readonly Dictionary<string, (Greeting Greeting, long At)> _latest = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _unconfirmedAt = new(StringComparer.Ordinal);

    /// <summary>Why two nodes may not vote together without being members, or null if they may.</summary>
    public static string? Refusal(NodeDescription self, NodeDescription peer)
    {
        if (self.ClusterId is "" || !string.Equals(self.ClusterId, peer.ClusterId, StringComparison.Ordinal))
            return "their disks do not belong to the same cluster";
        if (string.Equals(self.DiskId, peer.DiskId, StringComparison.Ordinal))
            return "they run on copies of one disk";
        return self.Refusal(peer) ?? SharedSettingsCheck.Differences(self.SharedSettings, peer).FirstOrDefault();
    }

    /// <summary>Records a greeting that was not refused. Returns whether its sender is a new contact.</summary>
    public bool Hear(NodeDescription self, Greeting greeting, long now)
    {
        var peer = greeting.Node;
        var worksBothWays = greeting.IsAnswer || greeting.Reaches.Contains(self.Uid);
        var known = Current(now).Find(each => string.Equals(each.Node.Address, peer.Address, StringComparison.Ordinal))?.Node;
        var isFromEarlierProcess = known?.Incarnation > peer.Incarnation;
        if (isFromEarlierProcess)
            return false;
        if (!worksBothWays)
        {
            _unconfirmedAt[peer.Address] = now;
            return false;
        }

        _unconfirmedAt.Remove(peer.Address);
        _latest[peer.Address] = (greeting, now);
        return known?.Uid != peer.Uid;
    }

    /// <summary>The addresses of the peers that have just greeted this node, and have not received its answer.</summary>
    public List<string> Unconfirmed(long now)
    {
        foreach (var (address, _) in _unconfirmedAt.Where(each => now - each.Value > RepeatFor))
            _unconfirmedAt.Remove(address);
        return [.. _unconfirmedAt.Keys];
    }

    /// <summary>Forgets the silent contacts, and returns the latest greeting of each other one.</summary>
    public List<Greeting> Current(long now)
    {
        foreach (var (address, _) in _latest.Where(each => now - each.Value.At > Lifetime))
            _latest.Remove(address);
        return [.. _latest.Values.Select(each => each.Greeting)];
    }
}
