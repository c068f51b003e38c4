using System.Diagnostics;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Executes a scaling request once: claims its ID for a group, lets the group decide, then records the outcome. Any attempt continues
/// from the <see cref="RequestState"/> that it finds.
/// </summary>
public sealed partial class GroupEffectStore : IEffectStore
{
    private readonly RequestRegisters _registers;
    private readonly GroupNames _names;
    private readonly TimeSpan _maxWait;
    private readonly RequestFeatures _features;
    private readonly RequestCompatibility _compatibility;

    internal GroupEffectStore(
        RegisterEffectStore effects,
        GroupStore groups,
        IConsensus consensus,
        RegisterSettings settings,
        TimeProvider time,
        RequestFeatures features)
    {
        (_registers, _names, _maxWait, _features) = (new RequestRegisters(consensus), groups.Names, settings.OperationTimeout, features);
        _compatibility = new RequestCompatibility(effects, groups, consensus, settings, time, features);
        Claimed = new ClaimedRequests(_compatibility, groups, consensus, time, features);
        Answers = new RequestAnswers(groups, consensus, time);
    }

    /// <inheritdoc />
    bool IEffectStore.DetectsRepeats => true;

    internal ClaimedRequests Claimed { get; }

    internal RequestAnswers Answers { get; }

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        try
        {
            // If the group is known, the claim doubles as the read. Otherwise the read comes first, because a retry must not create a
            // group, or fail on a name that has become ambiguous.
            return MayClaim(effect) && await _names.TryFindAsync(effect.GroupId, _features.MayCheckNames) is { } group
                ? await StartAsync(effect, group, mayClaim: true)
                : await ContinueAsync(effect, await _registers.ReadAsync(effect.RequestId));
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
            // An owner may have crashed after the group decided, and before it recorded the outcome.
            var record = await _registers.ReadAsync(requestId);
            return record.State switch
            {
                RequestState.Claimed => await Claimed.ReadAsync(record.Claim!),
                RequestState.Keyed => await _compatibility.ReadAsync(record.Target!),
                _ => new EffectRead(record.Effect),
            };
        }
        catch (QuorumUnavailableException e)
        {
            return new EffectRead(null, e.Message);
        }
    }

    /// <inheritdoc />
    public Task<EffectPage> ListAsync(string after, int limit) => _registers.ListAsync(after, limit);

    /// <summary>Like <see cref="WriteAsync"/>. Also returns the group's answer, or null if there is none.</summary>
    public async Task<(EffectWrite Write, GroupAnswer? Answer)> ScaleAsync(ScalingEffect effect)
    {
        var (result, report) = await Answers.SubmitAsync(
            effect, () => WriteAsync(effect), write => write.Status is EffectWriteStatus.Written or EffectWriteStatus.Refused);
        return (result, report.Answer);
    }

    private async Task<EffectWrite> ContinueAsync(ScalingEffect effect, RequestRecord record) => record.State switch
    {
        RequestState.New => await BindAsync(effect, MayClaim(effect)),
        RequestState.UsedAsKey => await Answers.FirstMeantAsync(effect, record) is { } group
            ? await StartAsync(effect, group, mayClaim: false)
            : await BindAsync(effect, mayClaim: false),
        RequestState.Executed => EffectWrite.Replay(effect, record.Effect!),
        _ when record.Target!.Effect != effect => new EffectWrite(EffectWriteStatus.Refused, record.Target.Effect.ConflictMessage),
        RequestState.Rejected => record.Claim!.Replay!,
        RequestState.Claimed => await Claimed.ResumeAsync(record.Claim!),
        RequestState.Keyed => await _compatibility.ResumeAsync(record.Target),
        _ => throw new UnreachableException(),
    };

    private bool MayClaim(ScalingEffect effect) => _features.MayClaim() && !GeneratedKey.Is(effect.RequestId);

    private async Task<EffectWrite> StartAsync(ScalingEffect effect, string group, bool mayClaim)
    {
        var (result, earlier) = await (mayClaim ? Claimed.StartAsync(effect, group, _maxWait) : _compatibility.StartAsync(effect, group));
        return result ?? await ContinueAsync(effect, earlier!);
    }

    private async Task<EffectWrite> BindAsync(ScalingEffect effect, bool mayClaim)
    {
        GroupAnswer found;
        try
        {
            found = await _names.FindOrCreateAsync(effect.GroupId);
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException or AmbiguousNameException)
        {
            return new EffectWrite(e is QuorumUnavailableException ? EffectWriteStatus.Failed : EffectWriteStatus.Refused, e.Message);
        }

        // A renamed group rejects the request itself, so that every retry gets the same answer.
        return found.Kind == OutcomeKind.Done || (found.WasRenamed && _features.MayCheckNames())
            ? await StartAsync(effect, found.Group, mayClaim)
            : new EffectWrite(EffectWriteStatus.Failed, found.Error);
    }
}
