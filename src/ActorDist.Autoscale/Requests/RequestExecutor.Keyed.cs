using ActorDist.Autoscale.Requests.Records;

namespace ActorDist.Autoscale.Requests;

// A keyed request uses its ID as the group's idempotency key. docs/internals/scaling-requests.md says when that is necessary.
internal sealed partial class RequestExecutor
{
    private async Task<EffectWrite> ContinueKeyedAsync(ScalingEffect effect, RequestRecord record)
    {
        if (record.State == RequestState.Keyed)
            return await _keyed.ResumeAsync(record.Target!);
        if (await Answers.FirstMeantAsync(effect, record) is { } group)
            return await StartKeyedAsync(effect, group);
        return await WithGroupAsync(effect, StartKeyedAsync);
    }

    private async Task<EffectWrite> StartKeyedAsync(ScalingEffect effect, string group)
    {
        var (result, earlier) = await _keyed.StartAsync(effect, group);
        return result ?? await ContinueAsync(effect, earlier!);
    }
}
