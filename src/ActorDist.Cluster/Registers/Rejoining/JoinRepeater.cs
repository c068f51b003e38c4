using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>Repeats this node's join if <see cref="JoinRepeatRule"/> says so. A member that knows the node changes nothing.</summary>
internal sealed class JoinRepeater(Akka.Cluster.Cluster cluster, ILoggingAdapter log)
{
    private readonly JoinRepeatRule _rule = new();

    /// <summary>Whether this node has got past the Joining status, which it never returns to.</summary>
    public bool HasJoined => cluster.SelfMember.Status is not (MemberStatus.Removed or MemberStatus.Joining);

    private bool IsJoining => cluster.SelfMember.Status is MemberStatus.Joining;

    /// <summary>Notes that this node has asked to join.</summary>
    public void NoteAttempt(long now) => _rule.NoteAttempt(now);

    /// <summary>The members to ask for a report, which shows the process that now runs at their address.</summary>
    public IEnumerable<Address> MembersToAsk(long now)
    {
        if (!_rule.TryStartRound(IsJoining, now))
            return [];

        // The gossip's list of unreachable members may come from an admitting member that is cut off, so it is ignored.
        return cluster.State.Members.Where(IsStaying).Select(member => member.Address)
            .Where(address => !address.Equals(cluster.SelfAddress))
            .Where(cluster.FailureDetector.IsAvailable);
    }

    /// <summary>Handles a report from the process with this UID.</summary>
    public void Hear(Address sender, long uid, long now)
    {
        if (!_rule.IsOverdue(IsJoining, now))
            return;

        var members = cluster.State.Members.Select(Describe);
        var process = new MemberKey(sender.ToString(), uid);
        if (!JoinRepeatRule.MayRepeatTo(process, members))
            return;

        if (!_rule.TryNoteRepeat(process))
            return;

        if (AkkaInternals.Check("Repeating a join", () => SendJoin(sender)) is { } error)
            log.Warning("{Error} Until then, the node restarts if no member has learned of its join", error);
    }

    private static JoinRepeatRule.KnownMember Describe(Member member) => new(EvidenceActor.KeyOf(member.UniqueAddress), IsStaying(member));

    private static bool IsStaying(Member member) => member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up;

    private void SendJoin(Address member)
    {
        var request = AkkaJoin.RequestOf(cluster);
        log.Info("The node is still joining, so it repeats its request to {Member}", member);
        cluster.System.ActorSelection($"{member}{AkkaPaths.ClusterDaemon}").Tell(request, ActorRefs.NoSender);
    }
}
