using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Requests;

/// <summary>
/// Broken: a retry changes the group again if the request was applied but not recorded. Its replies and records stay as they should be.
/// </summary>
internal sealed class ReappliedRetries(IEffectStore own, IConsensus consensus, ScalingGroups groups) : IEffectStore
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly RequestOutcomes _outcomes = new(consensus);

    public bool DetectsRepeats => true;

    public Task<EffectRead> ReadAsync(string requestId) => own.ReadAsync(requestId);

    public async Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        var record = await _registers.ReadAsync(effect.RequestId);
        if (record is { State: RequestState.Claimed, Claim: { } claim } && await _outcomes.FindInLedgerAsync(claim) is not null)
            await groups.DecideAsync(claim.Target.Group, key: null, claim.Target.ScaleCommand);
        return await own.WriteAsync(effect);
    }

    public Task<EffectPage> ListAsync(string after, int limit) => own.ListAsync(after, limit);
}
