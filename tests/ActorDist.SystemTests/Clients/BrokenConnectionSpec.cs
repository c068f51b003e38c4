using System.Net.Sockets;
using System.Text;
using ActorDist.Client;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client against a socket that refuses connections or closes them early.</summary>
public sealed class BrokenConnectionSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_watch_resumes_after_the_last_complete_event()
    {
        using var door = new TcpListener(System.Net.IPAddress.Loopback, 0);
        door.Start();
        var asked = TellHalfAsync(door);
        using var client = new ClusterClient(new ClientOptions(new Uri($"http://{door.LocalEndpoint}")));
        await using var events = client.Events.WatchAsync(cancellation: Cancellation).GetAsyncEnumerator(Cancellation);
        foreach (var position in (string[])["n1.1.1", "n1.1.2"])
        {
            Assert.True(await events.MoveNextAsync());
            Assert.Equal((position, "member-up"), (events.Current.Position, events.Current.Kind));
        }

        Assert.Contains("Last-Event-ID: n1.1.1\r\n", await asked, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_write_is_certainly_not_done_if_the_connection_is_refused()
    {
        using var taken = new TcpListener(System.Net.IPAddress.Loopback, 0);
        taken.Start();
        var nobody = new Uri($"http://{taken.LocalEndpoint}");
        taken.Stop();
        using var client = new ClusterClient(new ClientOptions(nobody) { Patience = TimeSpan.FromMilliseconds(300) });
        Assert.False((await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.PutAsync("a", "b", Cancellation))).MayBeDone);
    }

    [Fact]
    public async Task A_write_may_be_done_if_the_node_dies_on_a_reused_connection()
    {
        using var door = new TcpListener(System.Net.IPAddress.Loopback, 0);
        door.Start();
        var node = DieAtTheSecondRequestAsync(door);
        var options = new ClientOptions(new Uri($"http://{door.LocalEndpoint}")) { DiscoversMembers = false };
        using var client = new ClusterClient(options with { Patience = TimeSpan.FromMilliseconds(300) });
        Assert.Null(await client.Registers.GetAsync("a", Cancellation));
        Assert.True((await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.DeleteAsync("a", Cancellation))).MayBeDone);
        await node;
    }

    [Theory]
    [InlineData("120")]
    [InlineData("Fri, 31 Dec 2100 23:59:59 GMT")]
    public async Task Should_not_retry_before_the_time_in_retry_after(string header)
    {
        var attempts = 0;
        await using var server = LoopbackServer.Create().Build();
        server.MapPut("/v1/requests/r", http =>
        {
            Interlocked.Increment(ref attempts);
            http.Response.StatusCode = 503;
            http.Response.Headers.RetryAfter = header;
            return Task.CompletedTask;
        });
        await server.StartAsync(Cancellation);
        using var client = new ClusterClient(new ClientOptions(new Uri(server.Urls.First())) { Patience = TimeSpan.FromSeconds(5) });

        await Assert.ThrowsAsync<NotDoneException>(() => client.Groups.SubmitAsync("r", "web", 1, Cancellation));

        Assert.Equal(1, attempts);
    }

    /// <summary>
    /// Disconnects in the middle of the second event, and sends it whole on the next connection. Returns that second request.
    /// </summary>
    private static async Task<string> TellHalfAsync(TcpListener door)
    {
        const string First = "id: n1.1.1\ndata: {\"kind\": \"member-up\"}\n\nid: n1.1.2\ndata: {\"kind\"";
        const string Second = "id: n1.1.2\ndata: {\"kind\": \"member-up\"}\n\n";
        for (var told = First; ;)
        {
            using var caller = await door.AcceptTcpClientAsync(Cancellation);
            var request = new byte[4096];
            var asked = Encoding.ASCII.GetString(request, 0, await caller.GetStream().ReadAtLeastAsync(request, 1, throwOnEndOfStream: false, Cancellation));
            if (!asked.StartsWith("GET /events", StringComparison.Ordinal))
                continue;
            await caller.GetStream().WriteAsync(
                Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\n{told}"), Cancellation);
            if (string.Equals(told, Second, StringComparison.Ordinal))
                return asked;
            told = Second;
        }
    }

    private static async Task DieAtTheSecondRequestAsync(TcpListener door)
    {
        using var caller = await door.AcceptTcpClientAsync(Cancellation);
        door.Stop();
        var request = new byte[4096];
        _ = await caller.GetStream().ReadAtLeastAsync(request, 1, throwOnEndOfStream: false, Cancellation);
        await caller.GetStream().WriteAsync(
            "HTTP/1.1 404 None\r\nCluster-Id: ours\r\nIdempotency-Epoch: 3\r\nContent-Length: 0\r\n\r\n"u8.ToArray(), Cancellation);
        _ = await caller.GetStream().ReadAtLeastAsync(request, 1, throwOnEndOfStream: false, Cancellation);
    }
}
