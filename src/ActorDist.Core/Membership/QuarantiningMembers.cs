namespace ActorDist.Core.Membership;

/// <summary>
/// Remembers the members that have quarantined this node. Once this node has removed such a member too, each rejects the other's
/// connections, and Akka may never report the quarantine again.
/// </summary>
internal sealed class QuarantiningMembers
{
    private readonly HashSet<MemberKey> _members = [];

    /// <summary>Whether no member is remembered.</summary>
    public bool IsEmpty => _members.Count == 0;

    /// <summary>Notes that a member has quarantined this node.</summary>
    public void Add(MemberKey member) => _members.Add(member);

    /// <summary>Forgets the processes that are no longer members, and returns those of their addresses that no member has now.</summary>
    /// <param name="current">The members in this node's gossip.</param>
    public IReadOnlyList<string> TakeRemoved(IReadOnlyCollection<MemberKey> current)
    {
        var removed = _members.Except(current).ToList();
        _members.ExceptWith(removed);

        // If a later process at the same address has joined, the quarantine has ended with the old one.
        var addressesInUse = current.Select(member => member.Address);
        return [.. removed.Select(member => member.Address).Except(addressesInUse, StringComparer.Ordinal)];
    }
}
