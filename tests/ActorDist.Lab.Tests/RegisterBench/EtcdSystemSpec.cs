using System.Globalization;
using System.Text;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Etcd.Protocol;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Verification.Histories;
using Google.Protobuf;
using Grpc.Net.Client;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

[FullTier]
public sealed class EtcdSystemSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_write_read_and_increment_through_every_member_of_a_real_etcd()
    {
        Assert.SkipWhen(EtcdInstallation.Find() is null, EtcdInstallation.HowToInstall);
        await using var etcd = new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: false);
        await etcd.StartAsync(new Progress<string>(), Cancellation);

        Assert.Equal(3, etcd.Endpoints.Count);
        Assert.NotEmpty(etcd.Version);
        var value = Encoding.UTF8.GetBytes("a value");
        Assert.Equal(EndpointReply.Done, await etcd.Endpoints[0].PutAsync("key", value, Cancellation));
        foreach (var endpoint in etcd.Endpoints)
        {
            Assert.Equal(value, (await endpoint.GetAsync("key", stale: false, Cancellation)).Value?.ToArray());
            Assert.Equal(OperationOutcome.Ok, (await endpoint.GetAsync("key", stale: true, Cancellation)).Outcome);
            Assert.Null((await endpoint.GetAsync("absent", stale: false, Cancellation)).Value);
        }

        const int Each = 20;
        var replies = await Task.WhenAll(etcd.Endpoints.Select(async endpoint =>
        {
            List<EndpointReply> own = [];
            for (var i = 0; i < Each; i++)
            {
                own.Add(await endpoint.IncrementAsync("counter", Cancellation));
            }

            return own;
        }));
        Assert.All(replies.SelectMany(own => own), reply => Assert.Equal(EndpointReply.Done, reply));
        await HotCounter.VerifyAsync(etcd, "counter", 3 * Each, unknown: 0, Cancellation);
        var counter = (await etcd.Endpoints[0].GetAsync("counter", stale: false, Cancellation)).Value!.Value;
        Assert.Equal(3 * Each, int.Parse(counter.Span, CultureInfo.InvariantCulture));
    }

    [Fact]
    public async Task Aging_writes_every_key_thirteen_times()
    {
        Assert.SkipWhen(EtcdInstallation.Find() is null, EtcdInstallation.HowToInstall);
        await using var etcd = new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: false);
        await etcd.StartAsync(new Progress<string>(), Cancellation);
        using var channel = Connect(etcd);
        const int Keys = 5;

        await Aging.AgeKeysAsync(etcd, Keys, new Progress<string>(), Cancellation);

        for (var key = 0; key < Keys; key++)
            Assert.True(await WritesOfAsync(channel, BenchKeys.Name(key)) >= 13, $"Key {key} is too young.");
    }

    [Fact]
    public async Task An_idempotent_transaction_that_is_sent_twice_is_applied_once()
    {
        Assert.SkipWhen(EtcdInstallation.Find() is null, EtcdInstallation.HowToInstall);
        await using var etcd = new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: false);
        await etcd.StartAsync(new Progress<string>(), Cancellation);
        using var channel = Connect(etcd);
        var client = new KV.KVClient(channel);
        var request = IdempotentTxn.Of([new RequestOp { RequestPut = new PutRequest { Key = ByteString.CopyFromUtf8("key") } }]);

        await client.TxnAsync(request, cancellationToken: Cancellation);
        await client.TxnAsync(request, cancellationToken: Cancellation);

        Assert.Equal(1, await WritesOfAsync(channel, "key"));
    }

    [Fact]
    public async Task Should_send_clients_to_the_leader_alone_where_that_is_asked()
    {
        Assert.SkipWhen(EtcdInstallation.Find() is null, EtcdInstallation.HowToInstall);
        await using var etcd = new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: true);
        await etcd.StartAsync(new Progress<string>(), Cancellation);

        Assert.Single(etcd.Endpoints);
    }

    [Fact]
    public async Task Should_leave_no_process_and_no_folder_behind()
    {
        Assert.SkipWhen(EtcdInstallation.Find() is null, EtcdInstallation.HowToInstall);
        var etcd = new EtcdSystem(EtcdInstallation.Find()!, leaderOnly: false);
        await etcd.StartAsync(new Progress<string>(), Cancellation);
        var members = etcd.Members.Select(member => (member.Pid, member.DataFolder)).ToArray();
        await etcd.DisposeAsync();

        Assert.All(members, member => Assert.False(Directory.Exists($"/proc/{member.Pid}") || Directory.Exists(member.DataFolder)));
    }

    private static GrpcChannel Connect(EtcdSystem etcd) => GrpcChannel.ForAddress(
        etcd.Members[0].Address, new GrpcChannelOptions { HttpHandler = EndpointConnection.Handler(), DisposeHttpClient = true });

    private static async Task<long> WritesOfAsync(GrpcChannel channel, string key)
    {
        var request = new RangeRequest { Key = ByteString.CopyFromUtf8(key) };
        var found = await new KV.KVClient(channel).RangeAsync(request, cancellationToken: Cancellation);
        return Assert.Single(found.Kvs).Version;
    }
}
