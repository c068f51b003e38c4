using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests.Keyed;

/// <summary>
/// Executes keyed requests, whose ID the group may already have seen as an idempotency key. It changes the group under that key, and
/// stores the effect in <c>request/ID</c>.
/// </summary>
internal sealed class KeyedRequests(GroupStore groups, IConsensus consensus, RegisterSettings settings, TimeProvider time)
{
    private readonly RegisterEffectStore _effects = new(consensus);
    private readonly RequestRegisters _registers = new(consensus);
    private readonly KeyLifetime _lifetime = new(new RequestRegisters(consensus), settings.Idempotency);

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// Makes an ID <see cref="RequestState.Keyed"/> and executes it. If the ID was bound before, returns its record instead.
    /// </summary>
    public async Task<(EffectWrite? Result, RequestRecord? Earlier)> StartAsync(ScalingEffect effect, string group)
    {
        var target = new RequestTarget(effect, group, NowMs);
        var record = await _registers.SettleAsync(target);
        var isOwnTarget = record.State == RequestState.Keyed && record.Target == target;
        if (!isOwnTarget)
            return (null, record);
        return (await ExecuteAsync(target), null);
    }

    /// <summary>Executes a request that this attempt has made keyed.</summary>
    public async Task<EffectWrite> ExecuteAsync(RequestTarget target)
    {
        await _lifetime.BeginAsync(target);
        return await SendAsync(target);
    }

    /// <summary>
    /// Continues a keyed request. Sending it again is safe only while the group's idempotency record cannot have expired.
    /// </summary>
    public async Task<EffectWrite> ResumeAsync(RequestTarget target)
    {
        if (await _lifetime.MayResendAsync(target, NowMs))
            return await SendAsync(target);
        if (await FindReplyAsync(target) is { } reply)
            return await RecordAsync(target, reply);
        return new EffectWrite(EffectWriteStatus.Unknown, $"it is too old to resume, so check the history of group {target.Group}");
    }

    /// <summary>Records the effect if the group has applied a keyed request. It never applies the request.</summary>
    public async Task<EffectRead> ReadAsync(RequestTarget target)
    {
        var reply = await FindReplyAsync(target);
        if (reply is not { Outcome: GroupOutcome.Done or GroupOutcome.NoChange })
            return EffectRead.Absent;

        var write = await RecordEffectAsync(target.Effect);
        return new EffectRead(write.Standing ?? target.Effect);
    }

    private async Task<EffectWrite> RecordEffectAsync(ScalingEffect effect)
    {
        var write = await _effects.WriteAsync(effect);
        if (write.Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown)
            throw new QuorumUnavailableException(write.Error!);
        return write;
    }

    private async Task<EffectWrite> SendAsync(RequestTarget target)
    {
        var group = target.Group;
        var key = target.Effect.RequestId;
        var answer = await groups.Writes.OnceAsync(group, key, () => groups.Writes.DecideAsync(group, key, target.ScaleCommand));
        if (answer.Reply is { } reply)
            return await RecordAsync(target, reply);
        return new EffectWrite(answer.Kind == OutcomeKind.Failed ? EffectWriteStatus.Failed : EffectWriteStatus.Unknown, answer.Error);
    }

    private async Task<EffectWrite> RecordAsync(RequestTarget target, GroupReply reply)
    {
        if (reply.Outcome is not (GroupOutcome.Done or GroupOutcome.NoChange))
            return EffectWrite.RejectedBy(target.Group, reply.Outcome);

        var write = await RecordEffectAsync(target.Effect);
        return reply.IsReplay ? write with { Standing = write.Standing ?? target.Effect } : write;
    }

    private Task<GroupReply?> FindReplyAsync(RequestTarget target) =>
        groups.Reads.FindReplyAsync(target.Group, target.Effect.RequestId, target.Effect.Change);
}
