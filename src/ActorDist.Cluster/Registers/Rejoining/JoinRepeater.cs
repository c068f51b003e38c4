using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>
/// Repeats this node's join to the other members while it stays Joining. If the member that admitted the node crashes before it gossips,
/// the others ignore the node, and it would be missing from their majority. A member that knows the node already changes nothing.
/// </summary>
internal sealed class JoinRepeater(Akka.Cluster.Cluster cluster, ILoggingAdapter log)
{
    /// <summary>A node is normally Up within this many milliseconds.</summary>
    private const long UsualJoinTime = 2_000;

    private long? _attemptedAt;

    /// <summary>Notes that this node has asked to join.</summary>
    public void NoteAttempt(long now) => _attemptedAt = now;

    /// <summary>The members to ask for a report, which shows the process that now runs at their address.</summary>
    public IEnumerable<Address> MembersToAsk(long now)
    {
        if (!IsOverdue(now))
            return [];

        var state = cluster.State;
        return state.Members.Except(state.Unreachable).Where(member => member.Status is MemberStatus.Up).Select(member => member.Address);
    }

    /// <summary>Handles a report from the process with this UID.</summary>
    public void Hear(Address sender, long uid, long now)
    {
        if (!IsOverdue(now))
            return;

        // A later process at that address may be in another cluster, which would admit a node that never takes part.
        var member = cluster.State.Members.FirstOrDefault(each => each.Address.Equals(sender) && each.UniqueAddress.Uid == uid);
        if (member is null)
            return;

        // A removed member may have admitted this node, and downed the others. This node's gossip must not carry that to them.
        if (member.Status is not MemberStatus.Up)
            return;

        if (AkkaInternals.Check("Repeating a join", () => SendJoin(sender)) is { } error)
            log.Warning("{Error} Until then, the node restarts if no member has learned of its join", error);
    }

    private bool IsOverdue(long now) => cluster.SelfMember.Status is MemberStatus.Joining && now - _attemptedAt >= UsualJoinTime;

    private void SendJoin(Address member)
    {
        var request = AkkaJoin.RequestOf(cluster);
        log.Info("The node is still joining, so it repeats its request to {Member}", member);
        cluster.System.ActorSelection($"{member}{AkkaPaths.ClusterDaemon}").Tell(request, ActorRefs.NoSender);
    }
}
