using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Mutants.Requests;

/// <summary>Broken: the record of an executed request is never written, so its group's ledger remains the only evidence.</summary>
internal sealed class DroppedRecords(IConsensus own) : IConsensus
{
    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        RequestTargetStateMachine.ClaimUpdatedBy(key, body.Span) is { IsExecuted: true }
            ? own.ExecuteAsync(key, RequestTargetStateMachine.Get(), options with { Read = ReadMode.Linearizable })
            : own.ExecuteAsync(key, body, options);

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);

    public Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
        own.FindReplyAsync(key, read, idempotencyKey, request);
}
