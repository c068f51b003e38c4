using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;

namespace ActorDist.Mutants.Requests;

/// <summary>Broken: a request is acknowledged without being stored.</summary>
internal sealed class UnwrittenEffects(IEffectStore own) : IEffectStore
{
    public Task<EffectRead> ReadAsync(string requestId) => own.ReadAsync(requestId);

    public Task<EffectWrite> WriteAsync(ScalingEffect effect) => Task.FromResult(EffectWrite.Written);

    public Task<EffectPage> ListAsync(string after, int limit) => own.ListAsync(after, limit);
}
