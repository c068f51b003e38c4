using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Kind <c>autoscale-group</c>: a scaling group. Every decision about a group is a command to its register, so decisions are made one after
/// another, by rules without clock or chance, and stand on the disks of a majority before anybody hears of them.
/// </summary>
public sealed class ScalingGroupStateMachine : IStateMachine
{
    /// <summary>First part of the keys: <c>autoscale-group/TENANT/GROUP</c>.</summary>
    public const string KindName = "autoscale-group";

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>The register of a group.</summary>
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
        var content = GroupStateEncoding.Encode(changed with { Keys = changed.Keys.Since(command.Stamp.NowMs) });
        return content.Length <= RegisterState.MaxContentBytes
            ? Transition.Changed(content, ReplyOf(decision.Outcome, changed, command.Stamp).Encode())
            : Transition.Unchanged(ReplyOf(GroupOutcome.TooLarge, group, command.Stamp).Encode());
    }

    /// <inheritdoc/>
    /// <remarks>The cloud obeys no epoch below the last that it was told. No group is claimed once a millisecond, so the time is above all of those.</remarks>
    public ReadOnlyMemory<byte> InAnotherCluster(ReadOnlyMemory<byte> content, long nowMs)
    {
        var group = GroupStateEncoding.Decode(content);
        return GroupStateEncoding.Encode(group with { Fence = Math.Max(group.Fence, nowMs) });
    }

    /// <summary>What was decided before registers remembered such requests themselves.</summary>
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
