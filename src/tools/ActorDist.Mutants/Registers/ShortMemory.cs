using System.Collections.Concurrent;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: a register forgets its idempotency keys after every 100 keyed requests.</summary>
internal sealed class ShortMemory(IConsensus own) : IConsensus
{
    private const int Remembered = 100;
    private readonly ConcurrentDictionary<RegisterKey, int> _seen = new();

    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) => own.ExecuteAsync(
        key,
        body,
        options.IdempotencyKey is { } name ? options with { IdempotencyKey = $"{name} {_seen.AddOrUpdate(key, 0, static (_, seen) => seen + 1) / Remembered}" } : options);

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);
}
