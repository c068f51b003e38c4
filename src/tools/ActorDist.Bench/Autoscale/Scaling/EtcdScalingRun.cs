using System.Globalization;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd.Protocol;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>
/// One Txn per attempt: if the request ID is absent and the group is unchanged, write both, or else read both. The clients share the
/// newest state of each group, so an uncontended request takes one round trip. A group is only a number, and nothing converges it.
/// </summary>
internal sealed class EtcdScalingRun(ISystemUnderTest etcd, ScalingLoad load, IProgress<string> progress)
    : ScalingRun(etcd.Name, etcd.Members, load, progress), IDisposable
{
    private readonly GrpcChannel[] _channels =
    [
        .. etcd.Members.Where(member => etcd.Endpoints.Contains(member.Endpoint)).Select(member => GrpcChannel.ForAddress(
            member.Address, new GrpcChannelOptions { HttpHandler = EndpointConnection.Handler(), DisposeHttpClient = true })),
    ];

    private readonly (long Revision, int Size)[] _groups = new (long, int)[load.Groups + 1];
    private readonly Lock _gate = new();
    private long _transactions;

    public void Dispose() => Array.ForEach(_channels, channel => channel.Dispose());

    protected override async ValueTask CreateAsync(int group, CancellationToken cancellation)
    {
        using var call = ClientOf(group).PutAsync(Put(KeyOf(group), 0).RequestPut, cancellationToken: cancellation);
        Learn(group, (await call).Header.Revision, 0);
    }

    protected override async Task<EndpointReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation)
    {
        var (requestKey, groupKey) = (ByteString.CopyFromUtf8($"request/{id}"), KeyOf(group));
        try
        {
            for (var (revision, size) = Learn(group, 0, 0); ;)
            {
                var transaction = new TxnRequest
                {
                    Compare = { HasRevision(requestKey, 0), HasRevision(groupKey, revision) },
                    Success = { Put(requestKey, change), Put(groupKey, size + change) },
                    Failure = { Get(requestKey), Get(groupKey) },
                };
                Interlocked.Increment(ref _transactions);
                using var call = ClientOf(client).TxnAsync(transaction, cancellationToken: cancellation);
                var reply = await call;
                if (reply.Succeeded)
                    Learn(group, reply.Header.Revision, size + change);
                if (reply.Succeeded || reply.Responses[0].ResponseRange.Count > 0)
                    return EndpointReply.Done;
                var current = reply.Responses[1].ResponseRange.Kvs[0];
                (revision, size) = Learn(group, current.ModRevision, SizeIn(current));
            }
        }
        catch (RpcException e)
        {
            return EndpointReply.Unknown(e.Status.Detail);
        }
    }

    protected override async Task<int> SizeAsync(int group, CancellationToken cancellation)
    {
        using var call = ClientOf(group).RangeAsync(Get(KeyOf(group)).RequestRange, cancellationToken: cancellation);
        return SizeIn((await call).Kvs[0]);
    }

    protected override Task<double?> OperationsAsync(CancellationToken cancellation) =>
        Task.FromResult<double?>(Interlocked.Read(ref _transactions));

    private static ByteString KeyOf(int group) => ByteString.CopyFromUtf8($"group/{group}");

    private static int SizeIn(KeyValue group) => int.Parse(group.Value.Span, CultureInfo.InvariantCulture);

    private static Compare HasRevision(ByteString key, long revision) =>
        new() { Key = key, Target = Compare.Types.CompareTarget.Mod, ModRevision = revision };

    private static RequestOp Get(ByteString key) => new() { RequestRange = new RangeRequest { Key = key } };

    private static RequestOp Put(ByteString key, int value) =>
        new() { RequestPut = new PutRequest { Key = key, Value = ByteString.CopyFromUtf8(value.ToString(CultureInfo.InvariantCulture)) } };

    private KV.KVClient ClientOf(int number) => new(_channels[number % _channels.Length]);

    /// <summary>Returns the newest known state of the group.</summary>
    private (long Revision, int Size) Learn(int group, long revision, int size)
    {
        lock (_gate)
            return _groups[group] = revision > _groups[group].Revision ? (revision, size) : _groups[group];
    }
}
