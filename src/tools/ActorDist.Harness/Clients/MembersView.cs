namespace ActorDist.Harness.Clients;

/// <summary>One node's view of the cluster, from GET /cluster/members.</summary>
/// <param name="SelfNode">The node's own address.</param>
/// <param name="Members">The members.</param>
/// <param name="Unreachable">The members that any failure detector suspects.</param>
/// <param name="Leader">The leader's address, if any.</param>
/// <param name="Oldest">The address of the oldest member, which hosts the shard coordinator.</param>
internal sealed record MembersView(
    string SelfNode, IReadOnlyList<MemberView> Members, IReadOnlyList<UnreachableView> Unreachable, string? Leader = null, string? Oldest = null)
{
    /// <summary>The member with this name, or null.</summary>
    public MemberView? Member(string name) => Members.FirstOrDefault(m => string.Equals(m.Name, name, StringComparison.Ordinal));

    /// <summary>Whether the node is marked unreachable.</summary>
    public bool Suspects(string name) => Unreachable.Any(u => string.Equals(u.Name, name, StringComparison.Ordinal));

    /// <summary>The oldest member's name, or null if there is none.</summary>
    public string? OldestName => Members.FirstOrDefault(m => string.Equals(m.Node, Oldest, StringComparison.Ordinal))?.Name;
}

/// <summary>A member's address, name (such as n1), incarnation UID and Akka status.</summary>
internal sealed record MemberView(string Node, string Name, string NodeUid, string Status)
{
    public bool IsUp => string.Equals(Status, "Up", StringComparison.Ordinal);

    /// <summary>Whether the member was downed and is awaiting removal.</summary>
    public bool IsDown => string.Equals(Status, "Down", StringComparison.Ordinal);
}

/// <summary>A member that failure detectors suspect.</summary>
/// <param name="Node">Its address.</param>
/// <param name="Name">n1, n2 ...</param>
internal sealed record UnreachableView(string Node, string Name);
