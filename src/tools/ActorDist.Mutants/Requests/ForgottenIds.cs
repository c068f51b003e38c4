using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;

namespace ActorDist.Mutants.Requests;

/// <summary>Broken: each attempt is stored under a new request ID, so retries are not deduplicated.</summary>
internal sealed class ForgottenIds(IEffectStore own) : IEffectStore
{
    private const string Try = ".try-";

    public Task<EffectRead> ReadAsync(string requestId) => Task.FromResult(EffectRead.Absent);

    public Task<EffectWrite> WriteAsync(ScalingEffect effect) => own.WriteAsync(effect with { RequestId = $"{effect.RequestId}{Try}{Guid.NewGuid():N}" });

    public Task<EffectPage> ListAsync(string after, int limit) => own.ListAsync(after, limit);
}
