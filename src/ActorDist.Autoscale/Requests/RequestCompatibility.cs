using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Everything that older nodes and their records need. They change a group with the request ID as its idempotency key, and store the
/// effect in a second register. A request also runs that way if its group may already know the ID as a key.
/// </summary>
internal sealed class RequestCompatibility(
    RegisterEffectStore effects, ScalingGroups groups, IConsensus consensus, RegisterSettings settings, TimeProvider time)
{
    private readonly RequestRegisters _registers = new(consensus);

    /// <summary>Whether every node can finish a <see cref="RequestClaim"/>.</summary>
    public Func<bool> MayClaim { get; set; } = () => false;

    /// <summary>Whether every node accepts <see cref="GroupCommand.Scale.ExpectedName"/>.</summary>
    public Func<bool> MayCheckNames { get; set; } = () => false;

    /// <inheritdoc cref="ScalingRequestSettings.SingleRecord"/>
    public bool SingleRecord { get; set; }

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    public string? NameToCheck(RequestTarget target) => MayCheckNames() ? target.Name : null;

    /// <summary>A new claim does not prove that a request is new: the first release stored effects without targets.</summary>
    public Task<ScalingEffect?> FindEffectAsync(string id) => SingleRecord ? _registers.ReadEffectAsync(id) : _registers.PrepareEffectAsync(id);

    /// <summary>Stores the effect of an applied request in <c>request/ID</c>.</summary>
    public async Task<EffectWrite> RecordEffectAsync(ScalingEffect effect)
    {
        var write = await effects.WriteAsync(effect);
        return write.Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown ? throw new QuorumUnavailableException(write.Error!) : write;
    }

    /// <summary>Makes an ID <see cref="RequestState.Keyed"/> unless it is bound already.</summary>
    public Task<RequestRecord> BindAsync(ScalingEffect effect, string group) => _registers.SettleAsync(new RequestTarget(effect, group, NowMs));

    /// <summary>Starts or continues a <see cref="RequestState.Keyed"/> request.</summary>
    public async Task<EffectWrite> ExecuteAsync(RequestTarget target)
    {
        var effect = target.Effect;

        // Sending the command again is safe only while the group's idempotency record cannot have expired.
        var answer = Math.Abs(NowMs - target.AtMs) < settings.Idempotency.Remember.TotalMilliseconds / 2
            ? await groups.ScaleByKeyAsync(target.Group, effect.RequestId, effect.Change, NameToCheck(target))
            : new GroupAnswer(
                target.Group,
                OutcomeKind.Unknown,
                await FindReplyAsync(target),
                $"it is too old to resume, so check the history of group {target.Group}");
        return answer.Reply?.Outcome switch
        {
            null => new EffectWrite(answer.Kind == OutcomeKind.Failed ? EffectWriteStatus.Failed : EffectWriteStatus.Unknown, answer.Error),
            GroupOutcome.Done or GroupOutcome.NoChange => await RecordEffectAsync(effect),
            { } rejection => EffectWrite.RejectedBy(target.Group, rejection),
        };
    }

    /// <summary>Records the effect if the group has applied a keyed request. It never applies the request.</summary>
    public async Task<EffectRead> ReadAsync(RequestTarget target) =>
        await FindReplyAsync(target) is { Outcome: GroupOutcome.Done or GroupOutcome.NoChange }
            ? new EffectRead((await RecordEffectAsync(target.Effect)).Standing ?? target.Effect)
            : EffectRead.Absent;

    private Task<GroupReply?> FindReplyAsync(RequestTarget target) => new GroupReads(consensus).FindReplyAsync(target.Group, target.Effect);
}
