using System.Text;
using System.Text.Json;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Transactions;

/// <summary>The transactions of a node.</summary>
/// <param name="node">The node's base URL.</param>
internal sealed class NodeTransactionEndpoint(Uri node) : ITransactionEndpoint
{
    private readonly NodeConnection _node = new(node);

    public Task<EndpointReply> WriteAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(key => AskedStep.Write(key, value))]), Repetition.Named, cancellation);

    public Task<EndpointReply> WriteKeyedAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        WriteAsync(keys, value, cancellation);

    public Task<EndpointReply> AddAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(key => AskedStep.Add(key, 1))]), Repetition.Named, cancellation);

    public Task<EndpointReply> ReadAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        SendAsync(new TransactionAsk([.. keys.Select(AskedStep.Read)]), Repetition.Asks, cancellation);

    public void Dispose() => _node.Dispose();

    private async Task<EndpointReply> SendAsync(TransactionAsk transaction, Repetition repetition, CancellationToken cancellation)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(transaction, NodeHttp.Format);
        var call = new Call(HttpMethod.Post, "v1/transactions") { Body = body, Repetition = repetition };
        var reply = await _node.ChangeAsync(call, seen: null, cancellation);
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
