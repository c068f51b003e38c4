using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Transactions;

/// <summary>The transactions of a node.</summary>
/// <param name="node">The node's base URL.</param>
internal sealed class NodeTransactionEndpoint(Uri node) : ITransactionEndpoint
{
    private readonly NodeConnection _node = new(node);

    public Task<EndpointReply> WriteAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        SendAsync(new Transaction { Then = [.. keys.Select(key => Step.Put(key, value))] }, cancellation);

    public Task<EndpointReply> WriteKeyedAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        WriteAsync(keys, value, cancellation);

    public Task<EndpointReply> AddAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new Transaction { Then = [.. keys.Select(key => Step.Increment(key, 1))] }, cancellation);

    public Task<EndpointReply> ReadAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new Transaction { Then = [.. keys.Select(Step.Get)] }, cancellation);

    public void Dispose() => _node.Dispose();

    private async Task<EndpointReply> SendAsync(Transaction transaction, CancellationToken cancellation)
    {
        ReadOnlyMemory<byte>? last = null;
        var reply = await _node.ChangeAsync(
            Client.Transactions.CallOf(transaction),
            done => last = Client.Transactions.AnswerOf(transaction, done).Steps[^1].Value?.Bytes,
            cancellation);
        return reply.Outcome == OperationOutcome.Ok ? EndpointReply.Read(last) : reply;
    }
}
