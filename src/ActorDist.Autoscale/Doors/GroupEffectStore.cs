using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Has a request's group follow before its effect is recorded: the request's ID names the change of the group, so a node that takes over in the
/// middle goes on with the same change of the same group, and the effect says that it was done.
/// </summary>
/// <param name="effects">Where effects are kept.</param>
/// <param name="groups">The groups.</param>
/// <param name="consensus">The replicated state machines.</param>
/// <param name="settings">How long a group remembers what a request did.</param>
/// <param name="time">For that.</param>
public sealed class GroupEffectStore(
    RegisterEffectStore effects, ScalingGroups groups, IConsensus consensus, RegisterSettings settings, TimeProvider time) : IEffectStore
{
    /// <inheritdoc />
    public Task<EffectRead> ReadAsync(string requestId) => effects.ReadAsync(requestId);

    /// <inheritdoc />
    public Task<EffectPage> ListAsync(string after, int limit) => effects.ListAsync(after, limit);

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect) => (await ScaleAsync(effect)).Write;

    /// <summary>The same, with what the group answered; null where it was not asked.</summary>
    public async Task<(EffectWrite Write, GroupAnswer? Answer)> ScaleAsync(ScalingEffect effect)
    {
        try
        {
            var (target, failure) = await TargetAsync(effect);
            if (target is null)
                return (failure!, null);
            if (target.Effect != effect)
                return (EffectWrite.ConflictWith(target.Effect), null);
            var answer = await groups.DecideAsync(target.Group, effect.RequestId, stamp => new GroupCommand.Scale(stamp, effect.Change));
            return (Refusal(answer, target) ?? Recorded(await effects.WriteAsync(effect)), answer);
        }
        catch (QuorumUnavailableException e)
        {
            return (new EffectWrite(EffectWriteStatus.Failed, e.Message), null);
        }
        catch (Exception e) when (e is FormatException or AmbiguousNameException)
        {
            return (new EffectWrite(EffectWriteStatus.Refused, e.Message), null);
        }
    }

    private static EffectWrite? Refusal(GroupAnswer answer, RequestTarget target) => answer switch
    {
        { IsInProgress: true } => new EffectWrite(EffectWriteStatus.Unknown, answer.Error),
        { Reply.Outcome: GroupOutcome.Done or GroupOutcome.NoChange } => null,
        { Reply: { } reply } => new EffectWrite(
            EffectWriteStatus.Refused, $"Group {target.Group} refused it: {reply.Outcome}. Nothing was done; use a new ID for the next try."),
        _ => new EffectWrite(answer.Kind == OutcomeKind.Failed ? EffectWriteStatus.Failed : EffectWriteStatus.Unknown, answer.Error),
    };

    /// <summary>The group has changed: what is not recorded yet is recorded when the request comes again.</summary>
    private static EffectWrite Recorded(EffectWrite write) =>
        write.Status == EffectWriteStatus.Failed ? write with { Status = EffectWriteStatus.Unknown } : write;

    /// <summary>The target that stands, or why none is known.</summary>
    private async Task<(RequestTarget? Target, EffectWrite? Failure)> TargetAsync(ScalingEffect effect)
    {
        var key = RequestTargetStateMachine.KeyOf(effect.RequestId);
        var standing = (await consensus.ExecuteAsync(key, RequestTargetStateMachine.Get(), new OperationOptions(ReadMode.Linearizable))).Outcome;
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();

        // An earlier attempt may have scaled the group and stopped before it recorded the effect.
        if (standing.Kind != OutcomeKind.Done)
            return (null, new EffectWrite(EffectWriteStatus.Unknown, standing.Reason));
        if (standing.Reply.IsEmpty)
        {
            var found = await groups.Names.FindOrCreateAsync(effect.GroupId);
            if (found.Kind != OutcomeKind.Done)
                return (null, new EffectWrite(EffectWriteStatus.Failed, found.Error));
            var target = new RequestTarget(effect, found.Group, now);
            standing = (await consensus.ExecuteAsync(key, RequestTargetStateMachine.Settle(target), new OperationOptions(ProposeHere: true))).Outcome;
        }

        if (standing.Kind != OutcomeKind.Done)
            return (null, new EffectWrite(EffectWriteStatus.Failed, standing.Reason ?? "its group could not be settled"));
        var settled = RequestTarget.Decode(effect.RequestId, standing.Reply.Span);

        // Nobody was told that it was executed, and whether its group did it is forgotten soon.
        return now - settled.AtMs < settings.Idempotency.Remember.TotalMilliseconds / 2
            ? (settled, null)
            : (null, new EffectWrite(
                EffectWriteStatus.Refused,
                $"It was begun at {DateTimeOffset.FromUnixTimeMilliseconds(settled.AtMs):u} and never ended; the history of group {settled.Group} says "
                + "whether it took effect. Use a new ID."));
    }
}
