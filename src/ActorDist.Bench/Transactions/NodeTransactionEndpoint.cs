using System.Text;
using System.Text.Json;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Testbed.Clients;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Transactions;

/// <summary>The transactions of a node.</summary>
/// <param name="node">The node's HTTP/2 base URL.</param>
internal sealed class NodeTransactionEndpoint(Uri node) : ITransactionEndpoint
{
    private readonly NodeConnection _node = new(node);

    public Task<EndpointReply> WriteAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(key => AskedStep.Write(key, value))]), cancellation);

    public Task<EndpointReply> AddAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(key => AskedStep.Add(key, 1))]), cancellation);

    public Task<EndpointReply> ReadAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(AskedStep.Read)]), cancellation);

    public void Dispose() => _node.Dispose();

    private async Task<EndpointReply> SendAsync(TransactionAsk transaction, CancellationToken cancellation)
    {
        var reply = await _node.ChangeAsync(_node.Request(HttpMethod.Post, "v1/transactions", NodeHttp.Json(transaction)), seen: null, cancellation);
        return reply.Outcome != OperationOutcome.Ok ? reply
            : EndpointReply.Read(JsonSerializer.Deserialize<DoneBody>(reply.Value!.Value.Span, NodeHttp.Format)!.Responses[^1].Bytes);
    }

    private sealed record DoneBody(IReadOnlyList<Found> Responses);

    /// <summary>Binary values arrive as Base64.</summary>
    private sealed record Found(string? Value = null, string? Base64 = null)
    {
        public ReadOnlyMemory<byte>? Bytes => Value is not null ? Encoding.UTF8.GetBytes(Value) : Base64 is not null ? Convert.FromBase64String(Base64) : default(ReadOnlyMemory<byte>?);
    }
}
