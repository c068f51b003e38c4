using System.Net.Sockets;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.MainJob;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client's first address is a stub, which advertises the address of a real node and then fails.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class ClusterIdentitySpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private readonly string _key = $"identity-{Guid.NewGuid():N}";

    private Uri RealNode => Cluster.Nodes[0].Spec.Http;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_does_not_move_to_another_cluster(bool isBehindTunnel)
    {
        await using var entry = await StubNode.StartAsync();
        entry.ClusterId = "another";
        entry.Members = isBehindTunnel ? [RealNode] : [entry.Address, RealNode];

        var error = await Assert.ThrowsAsync<NotDoneException>(() => PutAfterFailureOfAsync(entry, TimeSpan.FromMilliseconds(500)));

        Assert.False(error.MayBeDone);
        Assert.Null(await ReadAsync());
    }

    [Fact]
    [FullTier]
    public async Task A_given_address_of_another_cluster_is_used_only_after_the_first_cluster_is_gone()
    {
        await using var entry = await StubNode.StartAsync();
        entry.ClusterId = "another";
        using var client = new ClusterClient(new ClientOptions(entry.Address, RealNode) { Patience = TimeSpan.FromSeconds(3) });
        await client.AskAsync("cluster/members", Cancellation);
        entry.Answer = StubNode.FailAsync;

        var error = await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.PutAsync(_key, "value", Cancellation));

        Assert.False(error.MayBeDone);
        Assert.Null(await ReadAsync());

        await entry.DisposeAsync();
        await client.Registers.PutAsync(_key, "value", Cancellation);

        Assert.NotNull(await ReadAsync());
    }

    [Fact]
    [FullTier]
    public async Task An_event_stream_moves_to_another_cluster_only_after_the_first_cluster_is_gone()
    {
        await using var entry = await StubNode.StartAsync();
        entry.ClusterId = "another";
        using var client = new ClusterClient(new ClientOptions(entry.Address, RealNode) { Patience = TimeSpan.FromSeconds(3) });
        await client.AskAsync("cluster/members", Cancellation);
        entry.Answer = StubNode.FailAsync;

        await Assert.ThrowsAsync<NotDoneException>(FirstEventAsync);

        await entry.DisposeAsync();

        Assert.NotEmpty((await FirstEventAsync()).Kind);

        Task<ClusterEvent> FirstEventAsync()
        {
            var first = client.Events.WatchAsync(cancellation: Cancellation).FirstAsync(Cancellation);
            return first.AsTask().WaitAsync(RealCluster.Deadline, Cancellation);
        }
    }

    [Fact]
    public async Task A_client_behind_a_proxy_moves_to_a_node_of_the_same_cluster()
    {
        await using var entry = await StubNode.StartAsync();
        entry.ClusterId = await ClusterIdAsync();
        entry.Members = [RealNode];

        await PutAfterFailureOfAsync(entry, RealCluster.Deadline);

        Assert.NotNull(await ReadAsync());
    }

    [Theory]
    [InlineData(1, "hello")]
    [InlineData(0, "error")]
    public async Task The_pbm_port_names_the_cluster_even_if_it_rejects_the_client(int protocol, string answer)
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(NodeSpec.Loopback, Cluster.Nodes[1].Spec.PbmPort, Cancellation);
        using var reader = new StreamReader(socket.GetStream());
        await using var writer = new StreamWriter(socket.GetStream()) { AutoFlush = true };

        await writer.WriteLineAsync($$"""{"type": "hello", "protocol": {{protocol}}}""".AsMemory(), Cancellation);

        var frame = JsonNode.Parse((await reader.ReadLineAsync(Cancellation))!)!;
        Assert.Equal(answer, (string?)frame["type"]);
        Assert.Equal(await ClusterIdAsync(), (string?)frame["cluster"]);
    }

    private async Task PutAfterFailureOfAsync(StubNode entry, TimeSpan patience)
    {
        using var client = new ClusterClient(new ClientOptions(entry.Address) { Patience = patience });
        await client.AskAsync("cluster/members", Cancellation);
        entry.Answer = StubNode.FailAsync;
        await client.Registers.PutAsync(_key, "value", Cancellation);
    }

    private async Task<RegisterValue?> ReadAsync()
    {
        using var client = new ClusterClient(new ClientOptions(RealNode));
        return await client.Registers.GetAsync(_key, Cancellation);
    }

    private async Task<string> ClusterIdAsync()
    {
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, new Uri(RealNode, "alive"), body: null, RealCluster.Deadline, Cancellation);
        return reply.Headers["Cluster-Id"];
    }
}
