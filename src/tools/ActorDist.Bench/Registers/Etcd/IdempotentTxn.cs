using ActorDist.Bench.Registers.Etcd.Protocol;
using Google.Protobuf;
using Grpc.Core;

namespace ActorDist.Bench.Registers.Etcd;

/// <summary>
/// Makes writes to etcd safe to retry: a Txn applies them only if a marker key is absent, and creates that key.
/// Markers are empty and never expire, which is the cheapest form for etcd.
/// </summary>
internal static class IdempotentTxn
{
    /// <summary>Guards the writes with a new marker.</summary>
    public static TxnRequest Of(IEnumerable<RequestOp> writes)
    {
        var marker = ByteString.CopyFromUtf8($"request-{Guid.NewGuid():N}");
        var markerIsAbsent = new Compare
        {
            Key = marker,
            Target = Compare.Types.CompareTarget.Create,
            Result = Compare.Types.CompareResult.Equal,
            CreateRevision = 0,
        };
        var createMarker = new RequestOp { RequestPut = new PutRequest { Key = marker } };
        return new TxnRequest { Compare = { markerIsAbsent }, Success = { writes, createMarker } };
    }

    /// <summary>Sends the writes once. The marker is new, so a failed comparison is an error.</summary>
    public static async Task<EndpointReply> SendAsync(KV.KVClient client, IEnumerable<RequestOp> writes, CancellationToken cancellation)
    {
        try
        {
            using var call = client.TxnAsync(Of(writes), cancellationToken: cancellation);
            var reply = await call;
            return reply.Succeeded ? EndpointReply.Done : EndpointReply.Failed("etcd already had the marker of a new request.");
        }
        catch (RpcException e)
        {
            return EndpointReply.Unknown(e.Status.Detail);
        }
    }
}
