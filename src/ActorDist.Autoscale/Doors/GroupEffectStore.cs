using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Executes a scaling request once: binds its ID to a group, changes the group, then records the effect. The first write decides how
/// the group detects repeats: by its request ledger, or by an idempotency key, which older nodes also understand.
/// </summary>
/// <param name="effects">Stores the effects.</param>
/// <param name="groups">The groups.</param>
/// <param name="consensus">The replicated state machines.</param>
/// <param name="settings">Says how long idempotency keys are kept.</param>
/// <param name="time">The clock.</param>
public sealed class GroupEffectStore(
    RegisterEffectStore effects, ScalingGroups groups, IConsensus consensus, RegisterSettings settings, TimeProvider time) : IEffectStore
{
    private readonly RequestRegisters _registers = new(consensus);

    /// <summary>Creates a store that batches requests while all nodes of the cluster support that.</summary>
    public GroupEffectStore(
        RegisterEffectStore effects,
        ScalingGroups groups,
        IConsensus consensus,
        RegisterSettings settings,
        TimeProvider time,
        ActorSystem system,
        NodeDirectory directory,
        IReplicas replicas,
        ScalingRequestSettings requests)
        : this(effects, groups, consensus, settings, time)
    {
        MayBatch = new UpgradeGate(system, directory, replicas).IsOpen;
        Claimed.SingleRecord = requests.SingleRecord;
    }

    internal ClaimedRequests Claimed { get; } = new(effects, groups, consensus, time);

    internal Func<bool> MayBatch { get; init; } = () => false;

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <inheritdoc />
    public async Task<EffectRead> ReadAsync(string requestId)
    {
        try
        {
            if (await _registers.ReadEffectAsync(requestId) is { } effect)
                return new EffectRead(effect);

            // An owner may have crashed after it changed the group, and before it recorded the effect.
            var content = await _registers.ReadTargetAsync(requestId);
            return content.IsEmpty ? EffectRead.Absent
                : RequestClaim.Decode(requestId, content.Span) is { } claim ? await Claimed.ReadAsync(claim)
                : await ReadKeyedAsync(RequestTarget.Decode(requestId, content.Span));
        }
        catch (QuorumUnavailableException e)
        {
            return new EffectRead(null, e.Message);
        }
    }

    /// <inheritdoc />
    public Task<EffectPage> ListAsync(string after, int limit) => _registers.ListAsync(after, limit);

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect) => (await ExecuteAsync(effect, needsAnswer: false)).Write;

    /// <summary>Like <see cref="WriteAsync"/>, but not batched. Also returns the group's answer, or null if there is none.</summary>
    public Task<(EffectWrite Write, GroupAnswer? Answer)> ScaleAsync(ScalingEffect effect) => ExecuteAsync(effect, needsAnswer: true);

    private async Task<(EffectWrite Write, GroupAnswer? Answer)> ExecuteAsync(ScalingEffect effect, bool needsAnswer)
    {
        try
        {
            // Only an idempotency record keeps the group's answer for a retry.
            var (ended, content) = await BindAsync(effect, isBatched: !needsAnswer && MayBatch());
            if (ended is not null && !(needsAnswer && ended.Status == EffectWriteStatus.Written))
                return (ended, null);
            if (content.IsEmpty)
                return (ended!, await CurrentAnswerAsync(await groups.FindAsync(effect.GroupId)));
            var claim = RequestClaim.Decode(effect.RequestId, content.Span);
            var target = claim?.Target ?? RequestTarget.Decode(effect.RequestId, content.Span);
            if (ended is null && target.Effect != effect)
                return (new EffectWrite(EffectWriteStatus.Refused, target.Effect.ConflictMessage), null);
            if (claim is null && NowMs - target.AtMs < settings.Idempotency.Remember.TotalMilliseconds / 2)
                return await ExecuteKeyedAsync(target);
            var write = ended ?? (claim is null ? Forgotten(target) : await Claimed.ResumeAsync(claim));
            return (write, needsAnswer && write.Status == EffectWriteStatus.Written ? await CurrentAnswerAsync(target.Group) : null);
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException or AmbiguousNameException)
        {
            // This attempt or an earlier one may have changed the group.
            return (new EffectWrite(EffectWriteStatus.Unknown, e.Message), null);
        }
    }

    /// <summary>Binds the ID to a group unless it is bound or executed already. A batched request also runs to its end.</summary>
    private async Task<RequestBinding> BindAsync(ScalingEffect effect, bool isBatched)
    {
        var id = effect.RequestId;
        if (isBatched && await groups.Names.TryFindAsync(effect.GroupId) is { } known)
            return await Claimed.StartAsync(effect, known, settings.OperationTimeout);

        // A retry must not create a group, or fail on a name that has become ambiguous.
        var existing = await RequestBinding.OfAsync(effect, _registers.ReadEffectAsync(id), _registers.ReadTargetAsync(id));
        if (existing.Result is not null || !existing.Target.IsEmpty)
            return existing;
        GroupAnswer found;
        try
        {
            found = await groups.Names.FindOrCreateAsync(effect.GroupId);
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException or AmbiguousNameException)
        {
            var status = e is QuorumUnavailableException ? EffectWriteStatus.Failed : EffectWriteStatus.Refused;
            return new RequestBinding(new EffectWrite(status, e.Message));
        }

        if (found.Kind != OutcomeKind.Done)
            return new RequestBinding(new EffectWrite(EffectWriteStatus.Failed, found.Error));
        var target = new RequestTarget(effect, found.Group, NowMs);
        return isBatched
            ? await Claimed.StartAsync(effect, found.Group, settings.OperationTimeout)
            : new RequestBinding(Result: null, await _registers.WriteTargetAsync(id, RequestTargetStateMachine.Settle(target)));
    }

    private async Task<(EffectWrite, GroupAnswer?)> ExecuteKeyedAsync(RequestTarget target)
    {
        var effect = target.Effect;
        var answer = await groups.DecideAsync(target.Group, effect.RequestId, stamp => new GroupCommand.Scale(stamp, effect.Change));
        var notDone = answer.Kind == OutcomeKind.Failed ? EffectWriteStatus.Failed : EffectWriteStatus.Unknown;
        if (answer.Reply is not { } reply)
            return (new EffectWrite(notDone, answer.Error), answer);
        if (reply.Outcome is not (GroupOutcome.Done or GroupOutcome.NoChange))
            return (EffectWrite.RejectedBy(target.Group, reply.Outcome), answer);
        var write = await effects.WriteAsync(effect);
        return (write.Status == EffectWriteStatus.Failed ? write with { Status = EffectWriteStatus.Unknown } : write, answer);
    }

    /// <summary>Records the effect if the group has applied the request. It never applies the request.</summary>
    private async Task<EffectRead> ReadKeyedAsync(RequestTarget target)
    {
        var effect = target.Effect;
        var outcome = await new GroupReads(consensus).FindOutcomeAsync(target.Group, effect.RequestId, effect.Change);
        if (outcome is not (GroupOutcome.Done or GroupOutcome.NoChange))
            return EffectRead.Absent;
        var write = await effects.WriteAsync(effect);
        return write.Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown
            ? new EffectRead(null, write.Error)
            : new EffectRead(write.Standing ?? effect);
    }

    /// <summary>Stands in for the answer to an executed request if the original was not kept.</summary>
    private async Task<GroupAnswer> CurrentAnswerAsync(string? group)
    {
        var state = group is null ? null : await groups.ReadAsync(group);
        var reply = new GroupReply(GroupOutcome.Done, state?.Desired ?? 0, state?.DirtyVersion ?? 0, Guid.Empty) { IsReplay = true };
        return new GroupAnswer(group ?? "", OutcomeKind.Done, reply, "");
    }

    private static EffectWrite Forgotten(RequestTarget target) => new(
        EffectWriteStatus.Refused,
        $"The request began at {DateTimeOffset.FromUnixTimeMilliseconds(target.AtMs):u} and is too old to resume. "
        + $"Check the history of group {target.Group} to see whether it took effect, then use a new ID.");
}
