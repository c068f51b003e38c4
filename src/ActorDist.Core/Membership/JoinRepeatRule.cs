namespace ActorDist.Core.Membership;

/// <summary>
/// Decides when a node repeats its join, and to which members. If the member that admitted the node crashes before it gossips, the others
/// ignore the node, and it would be missing from their majority. If no repeat succeeds, <see cref="FailedJoinRule"/> restarts the node.
/// </summary>
internal sealed class JoinRepeatRule
{
    /// <summary>A node is normally Up within this many milliseconds.</summary>
    private const long UsualJoinTime = 2_000;

    private readonly HashSet<MemberKey> _repeatedTo = [];
    private long? _attemptedAt;
    private long? _askedAt;

    /// <summary>Notes that this node has asked to join.</summary>
    public void NoteAttempt(long now) => _attemptedAt = now;

    /// <summary>Whether the node should have been Up by now.</summary>
    public bool IsOverdue(bool isJoining, long now) => isJoining && now - _attemptedAt >= UsualJoinTime;

    /// <summary>Whether to ask the members for their reports now. A report causes a repeat, so the rounds are spaced out.</summary>
    public bool TryStartRound(bool isJoining, long now)
    {
        if (!IsOverdue(isJoining, now) || now - _askedAt < UsualJoinTime)
            return false;

        _askedAt = now;
        _repeatedTo.Clear();
        return true;
    }

    /// <summary>Whether this is the round's first repeat to a member. A member that is joining too reports twice.</summary>
    public bool TryNoteRepeat(MemberKey member) => _repeatedTo.Add(member);

    /// <summary>Whether an overdue node may repeat its join to a process that has just sent it a report.</summary>
    /// <param name="sender">That process.</param>
    /// <param name="members">The members in this node's gossip.</param>
    public static bool MayRepeatTo(MemberKey sender, IEnumerable<KnownMember> members)
    {
        // A later process at a member's address may be in another cluster, which would admit a node that never takes part.
        var member = members.FirstOrDefault(each => each.Key == sender);
        if (member is null)
            return false;

        // A removed member may have admitted this node, and downed the others. This node's gossip must not carry that to them.
        return member.IsStaying;
    }

    /// <summary>A member in this node's gossip.</summary>
    /// <param name="Key">The member's process.</param>
    /// <param name="IsStaying">
    /// Whether it is neither leaving nor down. A Joining member counts: after a full restart, only such members may be left.
    /// </param>
    public sealed record KnownMember(MemberKey Key, bool IsStaying);
}
