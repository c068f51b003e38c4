using System.Globalization;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Etcd.Protocol;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace ActorDist.Bench.Transactions;

/// <summary>A member of etcd over gRPC, all calls on one HTTP/2 connection.</summary>
internal sealed class EtcdTransactionEndpoint : ITransactionEndpoint
{
    private readonly GrpcChannel _channel;
    private readonly KV.KVClient _keys;

    public EtcdTransactionEndpoint(Uri member)
    {
        _channel = GrpcChannel.ForAddress(member, new GrpcChannelOptions { HttpHandler = EndpointConnection.Handler(), DisposeHttpClient = true });
        _keys = new KV.KVClient(_channel);
    }

    public Task<EndpointReply> WriteAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        AnswerAsync(Of(keys.Select(key => Put(key, value))), cancellation);

    public Task<EndpointReply> WriteKeyedAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation) =>
        IdempotentTxn.SendAsync(_keys, keys.Select(key => Put(key, value)), cancellation);

    public Task<EndpointReply> ReadAsync(IReadOnlyList<string> keys, CancellationToken cancellation) => AnswerAsync(Of(keys.Select(Range)), cancellation);

    /// <summary>Increments with etcd's usual optimistic loop. A failed comparison rereads in the same round trip.</summary>
    public async Task<EndpointReply> AddAsync(IReadOnlyList<string> keys, CancellationToken cancellation)
    {
        try
        {
            var reads = Of(keys.Select(Range));
            for (var reply = await SendAsync(reads, cancellation); ;)
            {
                var seen = reply.Responses.Select(response => response.ResponseRange.Kvs.FirstOrDefault()).ToArray();
                var add = Of(keys.Zip(seen, (key, found) => Put(key, Next(found))));
                add.Compare.AddRange(keys.Zip(seen, (key, found) => new Compare
                {
                    Key = ByteString.CopyFromUtf8(key),
                    Target = Compare.Types.CompareTarget.Mod,
                    Result = Compare.Types.CompareResult.Equal,
                    ModRevision = found?.ModRevision ?? 0,
                }));
                add.Failure.AddRange(reads.Success);
                reply = await SendAsync(add, cancellation);
                if (reply.Succeeded)
                    return EndpointReply.Done;
            }
        }
        catch (RpcException e)
        {
            return EndpointReply.Unknown(e.Status.Detail);
        }
    }

    public void Dispose() => _channel.Dispose();

    private async Task<EndpointReply> AnswerAsync(TxnRequest request, CancellationToken cancellation)
    {
        try
        {
            var last = (await SendAsync(request, cancellation)).Responses[^1];
            return EndpointReply.Read(last.ResponseRange?.Kvs.FirstOrDefault()?.Value.Memory);
        }
        catch (RpcException e)
        {
            return EndpointReply.Unknown(e.Status.Detail);
        }
    }

    private async Task<TxnResponse> SendAsync(TxnRequest request, CancellationToken cancellation)
    {
        using var call = _keys.TxnAsync(request, cancellationToken: cancellation);
        return await call;
    }

    private static TxnRequest Of(IEnumerable<RequestOp> steps)
    {
        var request = new TxnRequest();
        request.Success.AddRange(steps);
        return request;
    }

    private static RequestOp Put(string key, string value) =>
        new() { RequestPut = new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(value) } };

    private static RequestOp Range(string key) => new() { RequestRange = new RangeRequest { Key = ByteString.CopyFromUtf8(key) } };

    private static string Next(KeyValue? found) =>
        ((found is null ? 0 : long.Parse(found.Value.Span, CultureInfo.InvariantCulture)) + 1).ToString(CultureInfo.InvariantCulture);
}
