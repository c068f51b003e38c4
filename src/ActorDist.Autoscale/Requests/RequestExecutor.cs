using System.Diagnostics;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Keyed;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Executes a scaling request once: claims its ID for a group, lets the group decide, then records the outcome. Any attempt continues
/// from the <see cref="RequestState"/> that it finds.
/// </summary>
internal sealed partial class RequestExecutor : IEffectStore
{
    private readonly RequestRegisters _registers;
    private readonly RequestOutcomes _outcomes;
    private readonly GroupNames _names;
    private readonly TimeProvider _time;
    private readonly TimeSpan _maxWait;
    private readonly ClaimedRequests _claimed;
    private readonly KeyedRequests _keyed;

    internal RequestExecutor(GroupStore groups, IConsensus consensus, RegisterSettings settings, TimeProvider time, Func<bool> answersEarly)
    {
        _registers = new RequestRegisters(consensus);
        _outcomes = new RequestOutcomes(consensus);
        _names = groups.Names;
        _time = time;
        _maxWait = settings.OperationTimeout;
        _keyed = new KeyedRequests(groups, consensus, settings, time);
        _claimed = new ClaimedRequests(_registers, _keyed, groups, consensus, time, answersEarly);
        Answers = new RequestAnswers(groups, consensus, time);
    }

    /// <inheritdoc />
    bool IEffectStore.DetectsRepeats => true;

    internal RequestAnswers Answers { get; }

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        try
        {
            // If the group is known, the claim doubles as the read.
            if (MayClaim(effect) && await _names.TryFindAsync(effect.GroupId) is { } group)
                return await ClaimAsync(effect, group);

            // Otherwise the read comes first, because a retry must not create a group, or fail on a name that has become ambiguous.
            var record = await _registers.ReadAsync(effect.RequestId);
            return await ContinueAsync(effect, record);
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException or AmbiguousNameException)
        {
            // This attempt or an earlier one may have changed the group.
            return new EffectWrite(EffectWriteStatus.Unknown, e.Message);
        }
    }

    /// <inheritdoc />
    public async Task<EffectRead> ReadAsync(string requestId)
    {
        try
        {
            // The group may have decided, although the outcome is not recorded yet.
            var record = await _registers.ReadAsync(requestId);
            return record.State switch
            {
                RequestState.Claimed => await _claimed.ReadAsync(record.Claim!),
                RequestState.Keyed => await _keyed.ReadAsync(record.Target!),
                _ => new EffectRead(record.Effect),
            };
        }
        catch (QuorumUnavailableException e)
        {
            return new EffectRead(null, e.Message);
        }
    }

    /// <inheritdoc />
    public Task<EffectPage> ListAsync(string after, int limit) => _outcomes.ListAsync(after, limit);

    /// <summary>Like <see cref="WriteAsync"/>. Also returns the group's answer, or null if there is none.</summary>
    public async Task<(EffectWrite Write, GroupAnswer? Answer)> ScaleAsync(ScalingEffect effect)
    {
        var (result, report) = await Answers.SubmitAsync(
            effect, () => WriteAsync(effect), write => write.Status is EffectWriteStatus.Written or EffectWriteStatus.Refused);
        return (result, report.Answer);
    }

    /// <summary>A generated idempotency key leaves no <see cref="KeyMarker"/>, so a request with such an ID is always keyed.</summary>
    private static bool MayClaim(ScalingEffect effect) => !GeneratedKey.Is(effect.RequestId);

    private async Task<EffectWrite> ContinueAsync(ScalingEffect effect, RequestRecord record)
    {
        var isBound = record.State is RequestState.Claimed or RequestState.Rejected or RequestState.Keyed;
        if (isBound && record.Target!.Effect != effect)
            return new EffectWrite(EffectWriteStatus.Refused, record.Target.Effect.ConflictMessage);

        return record.State switch
        {
            RequestState.New when MayClaim(effect) => await WithGroupAsync(effect, ClaimAsync, RejectAsync),
            RequestState.Claimed => await _claimed.ResumeAsync(record.Claim!),
            RequestState.Executed => EffectWrite.Replay(effect, record.Effect!),
            RequestState.Rejected => record.Claim!.Replay!,
            RequestState.New or RequestState.Keyed or RequestState.UsedAsKey => await ContinueKeyedAsync(effect, record),
            _ => throw new UnreachableException(),
        };
    }

    private async Task<EffectWrite> ClaimAsync(ScalingEffect effect, string group)
    {
        var (result, earlier) = await _claimed.StartAsync(effect, group, _maxWait);
        return result ?? await ContinueAsync(effect, earlier!);
    }

    /// <summary>Binds an ID to the rejection of its name. Otherwise a late copy would apply once exactly one group has that name.</summary>
    private async Task<EffectWrite> RejectAsync(ScalingEffect effect, string reason)
    {
        var target = new RequestTarget(effect, AbsentId.GroupFor(effect.GroupId), _time.GetUtcNow().ToUnixTimeMilliseconds());
        var claim = new RequestClaim(target, (ulong)Random.Shared.NextInt64(), Sequence: 0) { Rejection = GroupOutcome.NoSuchGroup };
        var record = await _registers.ClaimAsync(claim);
        if (record.State == RequestState.Rejected && record.Claim == claim)
            return new EffectWrite(EffectWriteStatus.Refused, $"{reason}, and use a new request ID");
        return await ContinueAsync(effect, record);
    }

    /// <summary>Finds or creates the group that a new request names, and starts the request there.</summary>
    private async Task<EffectWrite> WithGroupAsync(
        ScalingEffect effect,
        Func<ScalingEffect, string, Task<EffectWrite>> start,
        Func<ScalingEffect, string, Task<EffectWrite>>? reject = null)
    {
        GroupAnswer? found;
        try
        {
            found = await _names.FindForChangeAsync(effect.GroupId, effect.Change);
        }
        catch (AmbiguousNameException ambiguous) when (reject is not null)
        {
            return await reject(effect, ambiguous.Message);
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException or AmbiguousNameException)
        {
            return new EffectWrite(e is QuorumUnavailableException ? EffectWriteStatus.Failed : EffectWriteStatus.Refused, e.Message);
        }

        // A keyed request has no record for a rejection, so it is bound to a group that never exists.
        if (found is null && reject is null)
            return await start(effect, AbsentId.GroupFor(effect.GroupId));
        if (found is null)
            return await reject!(effect, $"There is no group '{effect.GroupId}', and a removal does not create one. Check the name");

        // A renamed group rejects the request itself, so that every retry gets the same answer.
        if (found.Kind == OutcomeKind.Done || found.WasRenamed)
            return await start(effect, found.Group);
        return new EffectWrite(EffectWriteStatus.Failed, found.Error);
    }
}
