using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// The state machine of a scaling group (register kind <c>autoscale-group</c>). Every change is a command on the group's register, so
/// changes are serialized, deterministic, and durable on a majority before they are acknowledged.
/// </summary>
internal sealed class ScalingGroupStateMachine : IStateMachine
{
    /// <summary>The key prefix, as in <c>autoscale-group/TENANT/GROUP</c>.</summary>
    public const string KindName = "autoscale-group";

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>Each scaling request rewrites its group, which is most of the bytes that it costs.</summary>
    public StaleReadSupport StaleReads => StaleReadSupport.BetweenWrites;

    /// <inheritdoc/>
    public bool SharesProposer => true;

    /// <summary>Returns a group's register key.</summary>
    public static RegisterKey KeyOf(string tenant, Guid groupId) => new(KindName, $"{tenant}/{groupId}");

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        if (!ScaleBatch.Is(body))
            return GroupCommandEncoding.Decode(body.ToArray()) is GroupCommand.Get;
        _ = ScaleBatch.Decode(body);
        return false;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        if (ScaleBatch.Is(body.Span))
            return ScaleBatch.Decode(body.Span).Apply(current);
        var command = GroupCommandEncoding.Decode(body);
        if (command is GroupCommand.Get)
            return Transition.Unchanged(current.Content);
        var group = current.Exists ? GroupStateEncoding.Decode(current.Content) : null;
        if (command.IsKeyed && group is not null && Recall(group, command.Stamp) is { } known)
            return Transition.Unchanged(known.Encode());
        var decision = GroupDecisions.Decide(group, command);
        if (decision.Group is not { } changed)
        {
            var reply = ReplyOf(decision.Outcome, group, command.Stamp);
            return group is not null && decision.IsGone
                ? Transition.Deleted((reply with { Desired = 0, IsGone = true }).Encode())
                : Transition.Unchanged(reply.Encode());
        }

        if (ReferenceEquals(changed, group))
            return Transition.Unchanged(ReplyOf(decision.Outcome, group, command.Stamp).Encode());
        Invariant.Check(changed.Fence >= (group?.Fence ?? 0), "a group's fencing token never falls");
        var content = GroupStateEncoding.Encode(changed.WithoutExpired(command.Stamp.NowMs));
        return content.Length <= RegisterState.MaxContentBytes
            ? Transition.Changed(content, ReplyOf(decision.Outcome, changed, command.Stamp).Encode())
            : Transition.Unchanged(ReplyOf(GroupOutcome.TooLarge, group, command.Stamp).Encode());
    }

    /// <remarks>
    /// The cloud may have seen epochs newer than the backup, and it rejects lower ones. The current Unix time exceeds all of them, because
    /// a group is claimed less than once per millisecond.
    /// </remarks>
    /// <inheritdoc/>
    public ReadOnlyMemory<byte> InAnotherCluster(ReadOnlyMemory<byte> content, long nowMs)
    {
        var group = GroupStateEncoding.Decode(content);
        return GroupStateEncoding.Encode(group with { Fence = Math.Max(group.Fence, nowMs) });
    }

    /// <summary>Replays a legacy idempotency record from the group's state, if there is one.</summary>
    private static GroupReply? Recall(GroupState group, in CommandStamp stamp)
    {
        if (group.Keys.Find(stamp.Key) is not { } known)
            return null;
        return known.BodyHash == stamp.BodyHash
            ? new GroupReply(known.Outcome, known.Desired, group.DirtyVersion, known.RequestId) { IsReplay = known.RequestId != stamp.RequestId }
            : ReplyOf(GroupOutcome.KeyReused, group, stamp);
    }

    private static GroupReply ReplyOf(GroupOutcome outcome, GroupState? group, in CommandStamp stamp) =>
        new(outcome, group?.Desired ?? 0, group?.DirtyVersion ?? 0, stamp.RequestId);
}
