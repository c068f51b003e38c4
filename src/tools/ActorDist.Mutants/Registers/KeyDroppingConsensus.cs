using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: idempotency keys are dropped, so every retry is applied.</summary>
internal sealed class KeyDroppingConsensus(IConsensus own) : IConsensus
{
    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        own.ExecuteAsync(key, body, options with { IdempotencyKey = null });

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);
}
