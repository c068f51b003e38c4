using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>Serves the routes that answer a scaling request with its group's reply.</summary>
internal sealed class RequestAnswers(IEffectStore store, ScalingGroups groups, IConsensus consensus, TimeProvider time)
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly GroupReads _reads = new(consensus);

    /// <summary>Finds the client of the sharded entities. Null in a host that has none.</summary>
    public Func<IScalingRequests?> Entities { get; set; } = () => null;

    /// <summary>Submits a request. The registers tell whether it is a repeat, because a new owner does not remember it.</summary>
    public async Task<(T Result, RequestReport Report)> SubmitAsync<T>(ScalingEffect effect, Func<Task<T>> submit, Func<T, bool> isFinal)
    {
        var earlier = await LookUpAsync(effect);
        var result = await submit();
        if (!isFinal(result))
            return (result, new RequestReport());
        var report = earlier.Answer is null ? await TryAsync(() => FindAsync(effect, earlier.IsRepeat)) : earlier;
        return (result, report with { IsRepeat = earlier.IsRepeat });
    }

    /// <summary>Reports on earlier attempts. It never applies the request.</summary>
    public Task<RequestReport> LookUpAsync(ScalingEffect effect) => TryAsync(async () =>
    {
        var record = await _registers.ReadAsync(effect.RequestId);
        return await FindAsync(effect, record, isRepeat: true)
            ?? new RequestReport { IsRepeat = record.State == RequestState.Claimed && await IsAppliedAsync(record.Claim!) };
    });

    /// <summary>
    /// Runs before a group is scaled under an idempotency key. The ID's register decides the race with a request of that ID: either
    /// its claim is first and answers this call, or the marker is first and the request will use the same key.
    /// </summary>
    /// <returns>Null if the caller may send its command to the group.</returns>
    public async Task<GroupAnswer?> JoinAsync(string group, string key, int change, string? name)
    {
        // A generated key serves a single call, so it gets no marker. A request with such an ID is always keyed instead.
        if (GeneratedKey.Is(key) || new ScalingRequest(key, group, change).Validate() is not null)
            return null;
        try
        {
            var asked = new ScalingEffect(key, group, change);
            var record = await _registers.SettleAsync(RequestTarget.KeyMarker(asked, time.GetUtcNow().ToUnixTimeMilliseconds()));
            if (record.Target is not { IsKeyMarker: false } claimed)
                return null;

            // A keyed request shares the key within its group. A name that has passed to another group still means the first one.
            var isRetry = string.Equals(claimed.Group, group, StringComparison.Ordinal)
                ? record.Claim is not null
                : name is not null && (claimed.Tenant, claimed.Name) == (group.Split('/')[0], name);
            if (!isRetry)
                return null;

            // An older node may have used the key in spite of the claim. That call keeps its own answer.
            if (await _reads.FindReplyAsync(group, asked) is not null)
                return null;
            if (claimed.Effect.Change != change)
                return new GroupAnswer(group, OutcomeKind.Done, new GroupReply(GroupOutcome.KeyReused, 0, 0, ResponseId(key)), "");
            var error = record.State is RequestState.Claimed or RequestState.Keyed ? await CompleteAsync(claimed.Effect) : null;
            return await _registers.ReadEffectAsync(key) is { } standing && standing != claimed.Effect ? null
                : await FindAsync(claimed.Effect, isRepeat: true) is { Answer: { } answer }
                    && string.Equals(answer.Group, claimed.Group, StringComparison.Ordinal)
                    ? answer
                    : new GroupAnswer(group, OutcomeKind.Unknown, null, error is [_, ..] ? error : $"request {key} moved to another group");
        }
        catch (QuorumUnavailableException e)
        {
            return new GroupAnswer(group, OutcomeKind.Unknown, null, e.Message);
        }
    }

    /// <summary>The group that had the request's name when its ID was used as a key with that name, or null.</summary>
    public async Task<string?> FirstMeantAsync(ScalingEffect effect, RequestRecord record) =>
        record.Target is { IsKeyMarker: true } marker ? await groups.RecallAsync(marker.Tenant, effect.GroupId, effect.RequestId) : null;

    private static Guid ResponseId(string requestId) => CommandStamp.Of(0, Guid.Empty, requestId, []).Key;

    /// <returns>The error, if any.</returns>
    private async Task<string?> CompleteAsync(ScalingEffect effect) => Entities() is { } entities
        ? (await entities.SubmitAsync(new ScalingRequest(effect.RequestId, effect.GroupId, effect.Change), CancellationToken.None)).Error
        : (await store.WriteAsync(effect)).Error;

    private static async Task<RequestReport> TryAsync(Func<Task<RequestReport?>> find)
    {
        try
        {
            return await find() ?? new RequestReport();
        }
        catch (Exception e) when (e is QuorumUnavailableException or AmbiguousNameException or FormatException)
        {
            // The caller reports the request's own outcome instead.
            return new RequestReport();
        }
    }

    /// <summary>An owner may have died between the decision and its record. A ledger entry is dropped only after that record.</summary>
    private async Task<bool> IsAppliedAsync(RequestClaim claim) =>
        RequestLedger.Decode((await groups.ReadAsync(claim.Target.Group))?.Keys.Ledger ?? default).DecisionOf(claim.Token) is { } decision
            ? decision.Outcome is GroupOutcome.Done or GroupOutcome.NoChange
            : (await _registers.ReadAsync(claim.Id)).State == RequestState.Executed;

    private async Task<RequestReport?> FindAsync(ScalingEffect effect, bool? isRepeat) =>
        await FindAsync(effect, await _registers.ReadAsync(effect.RequestId), isRepeat);

    private async Task<RequestReport?> FindAsync(ScalingEffect effect, RequestRecord record, bool? isRepeat)
    {
        var target = record.Target is { IsKeyMarker: false } bound ? bound : null;
        if (record.State is RequestState.New or RequestState.Claimed || (record.Effect ?? target?.Effect ?? effect) != effect)
            return null;
        var group = target?.Group ?? await FirstMeantAsync(effect, record) ?? await groups.FindAsync(effect.GroupId);
        var reply = group is not null && record.Claim is null ? await _reads.FindReplyAsync(group, effect) : null;
        if (reply is null && record.State is RequestState.Keyed or RequestState.UsedAsKey)
            return null;
        var state = group is null ? null : await groups.ReadAsync(group);
        var after = reply?.Desired;
        if (reply is null)
        {
            // If the original size was not kept, the current one stands in.
            var decision = record.Claim is { } claim ? await DecisionAsync(claim, state) : null;
            after = decision?.Desired;
            var outcome = record.Claim?.Rejection ?? decision?.Outcome ?? GroupOutcome.Done;
            reply = new GroupReply(outcome, after ?? state?.Desired ?? 0, state?.DirtyVersion ?? 0, ResponseId(effect.RequestId));
        }

        var waitMs = state is not null && reply.Outcome == GroupOutcome.CooldownNotMet
            ? DesiredCapacity.CooldownLeftMs(state, time.GetUtcNow().ToUnixTimeMilliseconds())
            : 0;
        var answer = new GroupAnswer(group ?? "", OutcomeKind.Done, reply with { IsReplay = isRepeat == true }, "")
        {
            RetryAfter = waitMs > 0 ? TimeSpan.FromMilliseconds(waitMs) : null,
        };
        var before = after is null ? null
            : RequestReport.SizeBefore(state, reply, effect.Change, record.Claim?.Target.AtMs, isRepeat == false);
        return new RequestReport(answer, before, after) { IsRepeat = isRepeat };
    }

    /// <summary>Without <c>single-record</c>, the decision is only in the ledger. It is copied to the claim for later retries.</summary>
    private async Task<ScaleResult?> DecisionAsync(RequestClaim claim, GroupState? group)
    {
        if (claim.Decision is not null || RequestLedger.Decode(group?.Keys.Ledger ?? default).DecisionOf(claim.Token) is not { } decision)
            return claim.Decision;
        await _registers.UpdateAsync(claim with { Decision = decision, IsShared = true });
        return decision;
    }
}
