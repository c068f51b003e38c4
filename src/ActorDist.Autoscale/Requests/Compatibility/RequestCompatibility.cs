using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests.Compatibility;

/// <summary>
/// The legacy request protocol, for older nodes and their records. It changes the group with the request ID as the idempotency key, and
/// stores the effect in a second register. It is also used if the group may already have seen the ID as a key.
/// </summary>
internal sealed class RequestCompatibility(
    RegisterEffectStore effects,
    GroupStore groups,
    IConsensus consensus,
    RegisterSettings settings,
    TimeProvider time,
    RequestFeatures features)
{
    /// <summary>Before a restore writes anything, it makes new registers start above this version.</summary>
    private const long FirstRestoredVersion = 1L << 40;

    private readonly RequestRegisters _registers = new(consensus);
    private readonly KeyLifetime _lifetime = new(new RequestRegisters(consensus), settings.Idempotency, features.CountsUptime);
    private Task<IReadOnlyList<RegisterKey>>? _firstEffect;

    /// <summary>Whether every node lets a group reject a request for a name that it does not have.</summary>
    public Func<bool> ChecksNames => features.MayCheckNames;

    /// <summary>Whether <see cref="RecordEffectAsync"/> must record an applied request, so that 0.1.635 can find it.</summary>
    public bool KeepsEffectsApart => !features.SingleRecord;

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Whether a request may use today's protocol.</summary>
    public bool MayClaim(ScalingEffect effect) => features.MayClaim() && !GeneratedKey.Is(effect.RequestId);

    /// <inheritdoc cref="RequestFeatures.ScaleCommand"/>
    public GroupCommand.Scale ScaleCommand(RequestClaim claim) => features.ScaleCommand(groups.Writes.Stamp(claim.Id, []), claim.Target);

    /// <summary>
    /// Stores a claim unless the ID is bound. A new claim does not prove that a request is new, because 0.1.323 stored effects without
    /// targets. So <c>request/ID</c> is read too, unless the cluster had no such register and has restored no other cluster's backup.
    /// </summary>
    public async Task<RequestRecord> ClaimAsync(RequestClaim claim)
    {
        Task<ScalingEffect?>? effect = null;
        if (KeepsEffectsApart)
            effect = _registers.PrepareEffectAsync(claim.Id);
        else if (await HadEffectsAsync())
            effect = _registers.ReadEffectAsync(claim.Id);

        var (stored, version) = await _registers.ClaimAsync(claim);
        var record = RequestRecord.Of(claim.Id, effect: null, stored.Span);
        var isCertainlyNew = effect is null && record.Claim == claim && version < FirstRestoredVersion;
        if (isCertainlyNew)
            return record;

        effect ??= _registers.ReadEffectAsync(claim.Id);
        var storedEffect = await effect;
        return RequestRecord.Of(claim.Id, storedEffect, stored.Span);
    }

    /// <summary>Stores the effect of an applied request in <c>request/ID</c>.</summary>
    public async Task<EffectWrite> RecordEffectAsync(ScalingEffect effect)
    {
        var write = await effects.WriteAsync(effect);
        if (write.Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown)
            throw new QuorumUnavailableException(write.Error!);
        return write;
    }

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

    /// <summary>
    /// Whether the cluster has any <c>request/ID</c> register. The check runs once in the background, and the result is true until it
    /// completes.
    /// </summary>
    private async ValueTask<bool> HadEffectsAsync()
    {
        var listing = _firstEffect;
        if (listing is null || listing.IsFaulted)
        {
            listing = consensus.ListAsync(EffectStateMachine.KindName, "", 1);
            _firstEffect = listing;
        }

        return !listing.IsCompletedSuccessfully || (await listing).Count > 0;
    }

    private async Task<EffectWrite> SendAsync(RequestTarget target)
    {
        var group = target.Group;
        var key = target.Effect.RequestId;
        var answer = await groups.Writes.OnceAsync(
            group, key, () => groups.Writes.DecideAsync(group, key, stamp => features.ScaleCommand(stamp, target)));
        if (answer.Reply is { } reply)
            return await RecordAsync(target, reply);
        return new EffectWrite(answer.Kind == OutcomeKind.Failed ? EffectWriteStatus.Failed : EffectWriteStatus.Unknown, answer.Error);
    }

    private async Task<EffectWrite> RecordAsync(RequestTarget target, GroupReply reply)
    {
        if (reply.Outcome is GroupOutcome.Done or GroupOutcome.NoChange)
            return await RecordEffectAsync(target.Effect);
        return EffectWrite.RejectedBy(target.Group, reply.Outcome);
    }

    private Task<GroupReply?> FindReplyAsync(RequestTarget target) =>
        groups.Reads.FindReplyAsync(target.Group, target.Effect.RequestId, target.Effect.Change);
}
