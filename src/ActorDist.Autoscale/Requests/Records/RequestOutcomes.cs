using ActorDist.Autoscale.GroupAccess;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Reads which requests are executed, without writing. A request is acknowledged before its outcome is recorded, so for a request that is
/// only claimed, the group's ledger has the answer.
/// </summary>
internal sealed class RequestOutcomes(IConsensus consensus)
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly GroupReads _groups = new(consensus);

    /// <summary>Returns the record as executed if the group has applied its request, and otherwise as it is stored.</summary>
    public async Task<RequestRecord> CompleteAsync(RequestRecord record)
    {
        if (record is not { State: RequestState.Claimed, Claim: { } claim })
            return record;

        if (await FindInLedgerAsync(claim) is { } executed)
            return new RequestRecord(claim.Target.Effect, claim.Target, executed);

        // The entry may be gone by now, but then its outcome was recorded first.
        return await _registers.ReadAsync(claim.Id);
    }

    /// <summary>The claim as executed, or null unless its group's ledger shows that the request was applied.</summary>
    public async Task<RequestClaim?> FindInLedgerAsync(RequestClaim claim)
    {
        var group = await _groups.ReadAsync(claim.Target.Group);
        return group?.Ledger.DecisionOf(claim.Token) is { IsApplied: true } decision ? claim.With(decision) : null;
    }

    /// <inheritdoc cref="IEffectStore.ListAsync"/>
    public async Task<EffectPage> ListAsync(string after, int limit)
    {
        var lists = await Task.WhenAll(IdsAsync(EffectStateMachine.KindName), IdsAsync(RequestTargetStateMachine.KindName));
        var withEffect = lists[0];
        var withTarget = lists[1];
        var ids = withEffect.Union(withTarget, StringComparer.Ordinal).OrderBy(EffectStateMachine.KeyOf).Take(limit).ToArray();
        var effects = await Task.WhenAll(ids.Select(id => withEffect.Contains(id) ? FindAsync(id) : FindClaimedAsync(id)));
        return new EffectPage([.. effects.OfType<ScalingEffect>()], ids.Length == limit ? ids[^1] : null);

        async Task<HashSet<string>> IdsAsync(string kind) =>
            (await consensus.ListAsync(kind, after, limit)).Select(key => key.Text[(kind.Length + 1)..]).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>The effect of an executed request, whichever register holds it.</summary>
    private async Task<ScalingEffect?> FindAsync(string id) => await _registers.ReadEffectAsync(id) ?? await FindClaimedAsync(id);

    private async Task<ScalingEffect?> FindClaimedAsync(string id)
    {
        var record = RequestRecord.Of(id, effect: null, (await _registers.ReadTargetAsync(id)).Span);
        return (await CompleteAsync(record)).Effect;
    }
}
