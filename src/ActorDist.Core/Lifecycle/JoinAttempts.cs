using ActorDist.Core.Membership;
using static ActorDist.Core.Lifecycle.LifecycleOutput;

namespace ActorDist.Core.Lifecycle;

/// <summary>
/// The part of <see cref="NodeLifecycle"/> that gives each attempt to rejoin time to succeed, and then repeats or abandons it. If the
/// member that admitted the node crashes before it gossips, the others ignore the node. So a node that stays Joining asks them too.
/// </summary>
internal sealed class JoinAttempts(LifecycleOptions options, List<LifecycleOutput> outputs)
{
    private const long Timeout = 5_000;
    private const long UsualJoinTime = 2_000;

    private long? _startedAt;
    private long? _askedAt;

    /// <summary>Starts an attempt, unless one is still under way. Another cluster's member could admit the node as well.</summary>
    public void Start(Join join, NodeView view, bool isUrgent = false)
    {
        if (view.Now - _startedAt < Timeout && !isUrgent)
            return;

        _startedAt = view.Now;
        outputs.Add(join);
    }

    /// <summary>Akka would repeat the join although a link has broken since.</summary>
    public void AbandonIfTimedOut(NodeView view)
    {
        if (_startedAt is null || view.Now - _startedAt < Timeout)
            return;

        _startedAt = null;
        outputs.Add(new AbandonJoin());
    }

    /// <summary>Asks the members for a report, which shows the process that now runs at their address.</summary>
    public void AskMembersIfOverdue(NodeView view)
    {
        // Akka alone decides about an application's first join.
        if (view.Status is AkkaStatus.Joining && !options.IsEmbedded)
            _startedAt ??= view.Now;
        if (!IsOverdue(view) || view.Now - _askedAt < UsualJoinTime)
            return;

        _askedAt = view.Now;
        var unaware = view.Members.Where(member => member is { IsStaying: true, IsHeard: true, HasSeen: false });
        outputs.AddRange(unaware.Where(member => member.Address != options.Address).Select(member => new Identify(member.Address)));
    }

    /// <summary>
    /// Repeats the join to a process that has just answered. It must be a member: a later process at that address may be in another
    /// cluster. It must also be staying: a removed member may have admitted this node and downed the others in its gossip.
    /// </summary>
    public void RepeatIfOverdue(MemberKey sender, NodeView view)
    {
        if (IsOverdue(view) && view.Members.Any(member => member.Key == sender && member.IsStaying))
            outputs.Add(new RepeatJoin(new NodeAddress(sender.Address)));
    }

    private bool IsOverdue(NodeView view) => view.Status is AkkaStatus.Joining && view.Now - _startedAt >= UsualJoinTime;
}
