using System.Net;
using System.Net.Sockets;
using ActorDist.Client;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client's TLS connections.</summary>
public sealed class ClientConnectionSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(HttpProtocols.Http1AndHttp2, "HTTP/2")]
    [InlineData(HttpProtocols.Http1, "HTTP/1.1")]
    public async Task A_burst_of_600_calls_opens_at_most_20_connections(HttpProtocols offered, string expected)
    {
        await using var node = await StubNode.StartAsync(offered);
        node.Answer = http => http.Response.WriteAsync($$"""{"protocol": "{{http.Request.Protocol}}"}""", http.RequestAborted);
        using var client = Connect(node.Address, RealCluster.Deadline);

        var calls = Enumerable.Range(0, 600).Select(_ => client.DoAsync(HttpMethod.Put, "burst", cancellation: Cancellation));

        Assert.All(await Task.WhenAll(calls), answer => Assert.Equal(expected, (string?)answer["protocol"]));
        Assert.InRange(node.Connections, 1, 20);
    }

    [Fact]
    public async Task Without_http2_a_lease_is_renewed_and_watches_start_while_all_ordinary_connections_are_busy()
    {
        await using var node = await StubNode.StartAsync(HttpProtocols.Http1);
        node.Answer = http => http.Request.Path.StartsWithSegments("/v1/recipes", StringComparison.Ordinal)
            ? http.Response.WriteAsync("""{"lost": []}""", http.RequestAborted)
            : StubNode.StaySilentAsync(http);
        using var requests = new NodeRequests(OptionsFor(node.Address, RealCluster.Deadline));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var registers = new Client.Registers(requests);
        List<Task> waiting = [];
        for (var i = 0; i < 20; i++)
        {
            waiting.Add(registers.GetAsync("slow", stop.Token));
            waiting.Add(registers.WatchAsync("watched", cancellation: stop.Token).FirstAsync(stop.Token).AsTask());
        }

        await Eventually.HoldsAsync(() => node.Paths.Count(path => path is "/v1/registers/watched/watch") == 20);
        var renewal = await requests.SendOnceAsync(node.Address, LiveSession.Renewal("session"), Cancellation);

        Assert.True(renewal.IsDone, renewal.Error);
        Assert.DoesNotContain(waiting, call => call.IsCompleted);
        await stop.CancelAsync();
    }

    [Fact]
    public async Task Writes_that_only_waited_for_a_handshake_are_certainly_not_done()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var client = Connect(new Uri($"https://{silent.LocalEndpoint}"), TimeSpan.FromMilliseconds(400));

        var errors = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => FailToDeleteAsync(client)));

        Assert.All(errors, error => Assert.False(error.MayBeDone));
    }

    [Theory]
    [InlineData(HttpProtocols.Http2)]
    [InlineData(HttpProtocols.Http1)]
    public async Task A_write_that_a_silent_node_received_may_be_done(HttpProtocols offered)
    {
        await using var node = await StubNode.StartAsync(offered);
        using var client = Connect(node.Address, TimeSpan.FromSeconds(1));
        node.Answer = StubNode.StaySilentAsync;
        var mayBeDone = false;

        // On a busy machine, the first handshakes can time out.
        await Eventually.HoldsAsync(async () =>
        {
            mayBeDone |= (await FailToDeleteAsync(client)).MayBeDone;
            return !node.Paths.IsEmpty;
        });

        Assert.True(mayBeDone);
    }

    [Fact]
    public async Task An_untrusted_certificate_is_not_retried()
    {
        await using var node = await StubNode.StartAsync(HttpProtocols.Http1AndHttp2);
        using var client = new ClusterClient(new ClientOptions(node.Address) { Timeout = RealCluster.Deadline });

        await FailToDeleteAsync(client);

        Assert.Equal(1, node.Connections);
    }

    private static Task<NotDoneException> FailToDeleteAsync(ClusterClient client) =>
        Assert.ThrowsAsync<NotDoneException>(() => client.Registers.DeleteAsync("key", Cancellation));

    private static ClusterClient Connect(Uri node, TimeSpan timeout) => new(OptionsFor(node, timeout));

    private static ClientOptions OptionsFor(Uri node, TimeSpan timeout) =>
        LabCredentials.Secure(new ClientOptions(node) { Timeout = timeout, Patience = TimeSpan.Zero });
}
