using System.Diagnostics;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Executes a scaling request once: claims its ID for a group, lets the group decide, then records the outcome. Any attempt continues
/// from the <see cref="RequestState"/> that it finds.
/// </summary>
public sealed class GroupEffectStore : IEffectStore
{
    private readonly RequestRegisters _registers;
    private readonly GroupNames _names;
    private readonly TimeSpan _maxWait;

    /// <summary>Creates a store that works with nodes of any version.</summary>
    /// <param name="effects">Stores the effects.</param>
    /// <param name="groups">The groups. From now on, their keyed scale commands also recognise this store's requests.</param>
    /// <param name="consensus">The replicated state machines.</param>
    /// <param name="settings">Says how long idempotency keys are kept.</param>
    /// <param name="time">The clock.</param>
    public GroupEffectStore(RegisterEffectStore effects, ScalingGroups groups, IConsensus consensus, RegisterSettings settings, TimeProvider time)
    {
        (_registers, _names, _maxWait) = (new RequestRegisters(consensus), groups.Names, settings.OperationTimeout);
        Compatibility = new RequestCompatibility(effects, groups, consensus, settings, time);
        Claimed = new ClaimedRequests(Compatibility, groups, consensus, time);
        groups.Requests = Answers = new RequestAnswers(this, groups, consensus, time);
    }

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
        Compatibility.MayClaim = new UpgradeGate(system, directory, replicas).IsOpen;
        groups.MayCheckNames = () => directory.AllSpeak(NodeDescription.WireOfGroupNames);
        Compatibility.SingleRecord = requests.SingleRecord;
        Compatibility.Lifetime.CountsUptime = true;
    }

    /// <inheritdoc />
    bool IEffectStore.DetectsRepeats => true;

    internal ClaimedRequests Claimed { get; }

    internal RequestCompatibility Compatibility { get; }

    internal RequestAnswers Answers { get; }

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        try
        {
            // If the group is known, the claim doubles as the read. Otherwise the read comes first, because a retry must not create a
            // group, or fail on a name that has become ambiguous.
            return MayClaim(effect) && await _names.TryFindAsync(effect.GroupId) is { } group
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
                RequestState.Keyed => await Compatibility.ReadAsync(record.Target!),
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
        RequestState.Keyed => await Compatibility.ResumeAsync(record.Target),
        _ => throw new UnreachableException(),
    };

    private bool MayClaim(ScalingEffect effect) => Compatibility.MayClaim() && !GeneratedKey.Is(effect.RequestId);

    private async Task<EffectWrite> StartAsync(ScalingEffect effect, string group, bool mayClaim)
    {
        var (result, earlier) = await (mayClaim ? Claimed.StartAsync(effect, group, _maxWait) : Compatibility.StartAsync(effect, group));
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

        return found.Kind == OutcomeKind.Done ? await StartAsync(effect, found.Group, mayClaim) : new EffectWrite(EffectWriteStatus.Failed, found.Error);
    }
}
