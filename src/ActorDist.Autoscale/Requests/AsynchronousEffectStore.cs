using System.Collections.Concurrent;
using ActorDist.Autoscale.Requests.Records;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Demonstrates the data loss of asynchronous replication. The owner acknowledges a write immediately and replicates it after a delay, so a
/// crash loses its most recent acknowledged writes.
/// </summary>
/// <param name="replicas">The replicated store.</param>
/// <param name="lag">The replication delay. See <see cref="UsualLag"/>.</param>
/// <param name="time">The clock.</param>
internal sealed class AsynchronousEffectStore(IEffectStore replicas, TimeSpan lag, TimeProvider time) : IEffectStore, IDisposable
{
    /// <summary>The maximum number of effects awaiting replication.</summary>
    public const int MaxWaiting = 10_000;

    /// <summary>The default delay. It is long enough that a crash under load reliably loses acknowledged writes.</summary>
    public static readonly TimeSpan UsualLag = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, ScalingEffect> _waiting = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stopped = new();

    /// <inheritdoc />
    public Task<EffectRead> ReadAsync(string requestId) => _waiting.TryGetValue(requestId, out var effect)
        ? Task.FromResult(new EffectRead(effect))
        : replicas.ReadAsync(requestId);

    /// <inheritdoc />
    public Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        if (_waiting.Count >= MaxWaiting)
        {
            return Task.FromResult(new EffectWrite(
                EffectWriteStatus.Failed, $"The limit of {MaxWaiting} effects waiting for replication is reached; submit it again."));
        }

        if (_waiting.TryAdd(effect.RequestId, effect))
        {
            _ = HandOverAsync(effect, _stopped.Token);
            return Task.FromResult(EffectWrite.Written);
        }

        // If the entry has just been removed, it is now in the replicated store.
        if (!_waiting.TryGetValue(effect.RequestId, out var standing))
            return replicas.WriteAsync(effect);
        return Task.FromResult(standing == effect ? EffectWrite.Written : EffectWrite.ConflictWith(standing));
    }

    /// <inheritdoc />
    public Task<EffectPage> ListAsync(string after, int limit) => replicas.ListAsync(after, limit);

    /// <summary>Stops replication and abandons the pending effects.</summary>
    public void Dispose()
    {
        _stopped.Cancel();
        _stopped.Dispose();
    }

    private async Task HandOverAsync(ScalingEffect effect, CancellationToken stopped)
    {
        do
        {
            await Task.Delay(lag, time, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stopped.IsCancellationRequested)
            {
                return;
            }
        }
        while ((await replicas.WriteAsync(effect)).Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown);

        _waiting.TryRemove(effect.RequestId, out _);
    }
}
