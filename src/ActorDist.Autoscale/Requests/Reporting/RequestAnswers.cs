using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Serves the routes that answer a scaling request with its group's reply.</summary>
internal sealed class RequestAnswers(GroupStore groups, IConsensus consensus, TimeProvider time)
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly RequestOutcomes _outcomes = new(consensus);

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
    public Task<RequestReport> LookUpAsync(ScalingEffect effect) =>
        TryAsync(async () => await FindAsync(effect, isRepeat: true) ?? new RequestReport { IsRepeat = false });

    /// <summary>
    /// If the ID was first used as an idempotency key, returns the group that the name resolved to at that time. Otherwise null.
    /// </summary>
    public async Task<string?> FirstMeantAsync(ScalingEffect effect, RequestRecord record) =>
        record.Marker is { } marker
            ? await groups.Addressees.RecallAsync(marker.Tenant, effect.GroupId, effect.RequestId)
            : null;

    public static Guid ResponseId(string requestId) => CommandStamp.Of(0, Guid.Empty, requestId, []).Key;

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

    public async Task<RequestReport?> FindAsync(ScalingEffect effect, bool? isRepeat)
    {
        var record = await _outcomes.CompleteAsync(await _registers.ReadAsync(effect.RequestId));
        if (record.State is RequestState.New or RequestState.Claimed)
            return null;

        var target = record.Target;
        var storedEffect = record.Effect ?? target?.Effect;
        if (storedEffect is not null && storedEffect != effect)
            return null;

        // No group has answered a request whose name was unknown or ambiguous.
        var group = target?.Group;
        if (group is not null && AbsentId.IsGroup(group))
            return null;

        group ??= await FirstMeantAsync(effect, record);
        group ??= await groups.Finder.FindAsync(effect.GroupId);
        var reply = group is not null && record.Claim is null
            ? await groups.Reads.FindReplyAsync(group, effect.RequestId, effect.Change)
            : null;
        if (reply is null && record.State is RequestState.Keyed or RequestState.UsedAsKey)
            return null;
        var state = group is null ? null : await groups.Reads.ReadAsync(group);
        var after = reply?.Desired;
        if (reply is null)
        {
            // If the original size was not kept, the current one stands in.
            var decision = record.Claim is { } claim ? await DecisionAsync(claim, state) : null;
            after = decision?.Desired;
            var outcome = record.Claim?.Rejection ?? decision?.Outcome ?? GroupOutcome.Done;
            var desired = after ?? state?.Desired ?? 0;
            reply = new GroupReply(outcome, desired, state?.DirtyVersion ?? 0, ResponseId(effect.RequestId));
        }

        var waitMs = 0L;
        if (state is not null && reply.Outcome == GroupOutcome.CooldownNotMet)
            waitMs = DesiredCapacity.CooldownLeftMs(state, time.GetUtcNow().ToUnixTimeMilliseconds());
        var answer = new GroupAnswer(group ?? "", OutcomeKind.Done, reply with { IsReplay = isRepeat == true }, "")
        {
            RetryAfter = waitMs > 0 ? TimeSpan.FromMilliseconds(waitMs) : null,
        };
        int? before = null;
        if (after is not null)
            before = RequestReport.SizeBefore(state, reply, effect.Change, record.Claim?.Target.AtMs, isFresh: isRepeat == false);
        return new RequestReport(answer, before, after) { IsRepeat = isRepeat };
    }

    /// <summary>If the effect is in <c>request/ID</c>, only the ledger has the decision. It is copied to the claim for retries.</summary>
    private async Task<ScaleResult?> DecisionAsync(RequestClaim claim, GroupState? group)
    {
        if (claim.Decision is not null)
            return claim.Decision;

        if (group?.Ledger.DecisionOf(claim.Token) is not { } decision)
            return null;
        await _registers.UpdateAsync(claim with { Decision = decision, IsShared = true });
        return decision;
    }
}
