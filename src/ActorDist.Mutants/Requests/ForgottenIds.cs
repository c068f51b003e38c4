using ActorDist.Autoscale.Requests;

namespace ActorDist.Mutants.Requests;

/// <summary>Broken: each try of a request is written as if it were another request, and nobody finds an earlier one.</summary>
internal sealed class ForgottenIds(IEffectStore own) : IEffectStore
{
    private const string Try = ".try-";

    public Task<EffectRead> ReadAsync(string requestId) => Task.FromResult(EffectRead.Absent);

    public Task<EffectWrite> WriteAsync(ScalingEffect effect) => own.WriteAsync(effect with { RequestId = $"{effect.RequestId}{Try}{Guid.NewGuid():N}" });

    public Task<EffectPage> ListAsync(string after, int limit) => own.ListAsync(after, limit);
}
