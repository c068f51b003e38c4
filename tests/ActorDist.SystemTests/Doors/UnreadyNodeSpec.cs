using System.Net;
using System.Net.Sockets;
using ActorDist.Harness.Links;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>The client's first connection goes to n1 and later ones to n2, as behind a balancer that has dropped n1.</summary>
[FullTier]
public sealed class UnreadyNodeSpec() : ClusterTest(
    RealCluster.Of(3, Downing.Off, "actordist.admission.max-running=1", "actordist.admission.max-wait=200ms"))
{
    private int _connections;

    [SimulatedFact]
    public async Task A_client_with_keep_alive_leaves_a_node_only_if_it_is_not_ready()
    {
        using var http1 = NewClient(HttpVersion.Version11);
        using var http2 = NewClient(HttpVersion.Version20);
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync(http1, "v1/registers/town"));
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync(http2, "v1/registers/town"));
        var links = new FaultSwitchLinks(() => Cluster.Nodes);

        // n1 still has a majority.
        await links.BreakAsync(new LinkFault.Partition(["n3"], ["n1", "n2"]), Cancellation);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await PutAsync(http1, "v1/quorum/cart/ada?w=3"));
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync(http1, "v1/registers/town"));
        Assert.Equal(2, _connections);
        await links.HealAsync(Cancellation);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);

        await links.BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), Cancellation);
        var both = await Task.WhenAll(PutAsync(http2, "v1/registers/town"), PutLaterAsync(http1));

        // The second request was rejected for overload, because the first held the only place. So its connection stays.
        Assert.All(both, status => Assert.Equal(HttpStatusCode.ServiceUnavailable, status));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await PutAsync(http1, "v1/registers/town"));
        Assert.Equal(2, _connections);

        Assert.Equal(HttpStatusCode.NoContent, await PutAsync(http1, "v1/registers/town"));
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync(http2, "v1/registers/town"));
    }

    private static async Task<HttpStatusCode> PutAsync(HttpClient http, string route)
    {
        using var value = new StringContent("Ghent");
        using var response = await http.PutAsync(route, value, Cancellation);
        return response.StatusCode;
    }

    /// <summary>The delay is in virtual time.</summary>
    private static async Task<HttpStatusCode> PutLaterAsync(HttpClient http)
    {
        await Task.Delay(50, Cancellation);
        return await PutAsync(http, "v1/registers/town");
    }

    private HttpClient NewClient(Version version)
    {
        var next = Home.Node("n1").Spec;
        var handler = new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync };
        return new HttpClient(handler)
        {
            BaseAddress = next.Http,
            DefaultRequestVersion = version,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Timeout = RealCluster.Deadline,
        };

        async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
        {
            var node = next;
            next = Home.Node("n2").Spec;
            Interlocked.Increment(ref _connections);
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(IPAddress.Parse(node.Http.Host), version.Major == 2 ? node.Http2Port : node.Http.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
    }
}
