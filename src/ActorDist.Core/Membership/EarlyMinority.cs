using System.Runtime.InteropServices;

namespace ActorDist.Core.Membership;

/// <summary>
/// Shuts down a member that hears only a minority, before the majority's split-brain resolver acts. This leaves a margin in which the
/// minority stops before its shards start elsewhere. Akka's <c>down-removal-margin</c> would do the same, but it would also delay every
/// failover after a crash. <para>Only the local failure detector is used, because gossip marks both ends of a single broken link as
/// unreachable. In an even split, the half without the lowest address loses, as in keep-majority.</para>
/// </summary>
/// <param name="after">How long the member may be in a minority before it shuts down.</param>
/// <param name="longestGap">A longer gap between checks resets the timer, because the process was paused and its failure detector is
/// stale.</param>
internal sealed class EarlyMinority(TimeSpan after, TimeSpan longestGap)
{
    /// <summary>Extra time for a joining node, which hosts no shards and is still warming up.</summary>
    private static readonly TimeSpan JoiningGrace = TimeSpan.FromSeconds(5);

    private TimeSpan? _since;
    private TimeSpan _lastLook;

    /// <summary>When this member entered the minority, or null if it is not in one.</summary>
    public TimeSpan? Since => _since;

    /// <summary>
    /// Whether a member counts towards a majority. Joining and Exiting members do not, as in keep-majority. A silent Down member counts
    /// until it is removed, which requires the others to have seen the decision. Otherwise an isolated node could down its peers one by
    /// one and stay a majority at each step.
    /// </summary>
    public static bool Counts(bool isUpOrLeaving, bool isDown, bool isHeard) => isUpOrLeaving || (isDown && !isHeard);

    /// <summary>Returns true if this member must shut down now.</summary>
    /// <param name="members">The members that count towards a majority, in address order. This node counts as heard.</param>
    /// <param name="now">The time on a monotonic clock.</param>
    public bool Look(IReadOnlyList<Hearing> members, TimeSpan now) => HasLasted(IsMinority(members), isJoining: false, now);

    /// <summary>
    /// The same check for a node that is still joining. Akka's resolver ignores such a node, so it would stay in a defunct cluster forever,
    /// and restarting nodes would try to join it.
    /// </summary>
    public bool LookWhileJoining(IReadOnlyList<Hearing> members, TimeSpan now) => HasLasted(IsMinority(members), isJoining: true, now);

    /// <summary>
    /// Whether this node has been on the losing side for long enough to stop. For callers that determine the side with a
    /// <see cref="PartitionView"/>.
    /// </summary>
    internal bool HasLasted(bool isLosing, bool isJoining, TimeSpan now)
    {
        var isGap = now - _lastLook > longestGap;
        _lastLook = now;
        if (isGap || !isLosing)
        {
            _since = null;
            return false;
        }

        _since ??= now;
        return now - _since >= (isJoining ? after + JoiningGrace : after);
    }

    private static bool IsMinority(IReadOnlyList<Hearing> members)
    {
        var heard = members.Count(member => member.IsHeard);
        var isTie = heard > 0 && heard * 2 == members.Count;
        if (isTie)
            return !members[0].IsHeard;
        return heard * 2 < members.Count;
    }
}

/// <summary>Whether the local failure detector considers a member available. Always true for this node.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Hearing(MemberKey Member, bool IsHeard);
