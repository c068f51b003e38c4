using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.TestKit.TestActors;
using Akka.TestKit.Xunit;
using Xunit;

namespace AkkaBugs;

/// <summary>
/// The TCP transport reports a connection reset as the peer's shutdown. Akka.Remote then answers each unacknowledged Watch with Terminated.
/// A shard coordinator that gets this message gives the shards of a running region a second owner.
/// </summary>
public sealed class ConnectionResetTests() : TestKit(Settings)
{
    private const string Settings = """
        akka.loglevel = OFF
        akka.test.single-expect-default = 30s
        akka.actor.provider = remote
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        akka.remote.watch-failure-detector.acceptable-heartbeat-pause = 1h
        """;

    [Fact]
    public async Task A_connection_reset_reports_a_running_actor_as_terminated()
    {
        // The peer is behind a proxy, which stands for a firewall or load balancer.
        using var proxy = Listen();
        var peerPort = FreePort();
        using var peer = ActorSystem.Create("peer", $$"""
            {{Settings}}
            akka.remote.dot-netty.tcp { port = {{peerPort}}, public-port = {{PortOf(proxy)}} }
            """);
        var running = peer.ActorOf(SimpleEchoActor.Props(), "region");

        var resolving = Sys.ActorSelection($"akka.tcp://peer@127.0.0.1:{PortOf(proxy)}/user/region").ResolveOne(RemainingOrDefault);
        using var timeout = new CancellationTokenSource(RemainingOrDefault);
        using var front = await proxy.AcceptTcpClientAsync(timeout.Token);
        using var back = new TcpClient();
        await back.ConnectAsync(IPAddress.Loopback, peerPort, timeout.Token);
        using var forwarding = new CancellationTokenSource();
        var forwarded = Task.WhenAll(
            front.GetStream().CopyToAsync(back.GetStream(), forwarding.Token),
            back.GetStream().CopyToAsync(front.GetStream(), forwarding.Token));
        var remote = await resolving;

        // The proxy drops the Watch, and resets the connection.
        await forwarding.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => forwarded);
        await WatchAsync(remote);
        await ReadUntilAsync(front.GetStream(), "/user/region", timeout.Token);
        front.Client.Close(timeout: 0);

        await ExpectMsgAsync<Terminated>(hint: "Akka is fixed if no Terminated arrives.");
        Assert.Equal("still running", await running.Ask<string>("still running", RemainingOrDefault));
    }

    private static async Task ReadUntilAsync(Stream stream, string text, CancellationToken cancellation)
    {
        var received = "";
        var next = new byte[1];
        while (!received.EndsWith(text, StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(next, cancellation);
            received = string.Concat(received, char.ToString((char)next[0]));
        }
    }

    private static TcpListener Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener;
    }

    private static int FreePort()
    {
        using var listener = Listen();
        return PortOf(listener);
    }

    private static int PortOf(TcpListener listener) => ((IPEndPoint)listener.LocalEndpoint).Port;
}
