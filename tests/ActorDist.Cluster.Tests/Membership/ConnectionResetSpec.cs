using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Hosting;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ConnectionResetSpec
{
    private const string TransportClass = "akka.remote.dot-netty.tcp.transport-class";
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_watch_survives_a_reset_and_ends_only_with_its_actor()
    {
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var (port, publicPort) = (TestPorts.Next(), ((IPEndPoint)proxy.LocalEndpoint).Port);
        using ActorSystem watcher = Start("port = 0"), peer = Start($"port = {port}, public-port = {publicPort}");
        var region = peer.ActorOf(Props.Empty, "region");
        var inbox = Inbox.Create(watcher);
        watcher.EventStream.Subscribe(inbox.Receiver, typeof(DisassociatedEvent));

        var found = watcher.ActorSelection($"akka.tcp://reset@127.0.0.1:{publicPort}/user/region").ResolveOne(Deadline, Cancel);
        await RelayAndResetAsync(proxy, port, until: found);
        Assert.IsType<DisassociatedEvent>(await inbox.ReceiveAsync(Deadline));

        var end = (await found).WatchAsync(Cancel);
        var relay = RelayAndResetAsync(proxy, port, until: end);
        await await Task.WhenAny(end, ReconnectAsync(watcher, await found));
        Assert.False(end.IsCompleted, "The running actor was reported as terminated.");

        peer.Stop(region);
        await Task.WhenAll(end, relay).WaitAsync(Deadline, Cancel);
    }

    private static async Task ReconnectAsync(ActorSystem system, IActorRef actor)
    {
        var (inbox, interval) = (Inbox.Create(system), TimeSpan.FromMilliseconds(100));
        var asking = system.Scheduler.ScheduleTellRepeatedlyCancelable(interval, interval, actor, new Identify(1), inbox.Receiver);
        await inbox.ReceiveAsync(Deadline);
        asking.Cancel();
    }

    private static async Task RelayAndResetAsync(TcpListener proxy, int port, Task until)
    {
        using var near = await proxy.AcceptSocketAsync(Cancel).AsTask().WaitAsync(Deadline, Cancel);
        using var far = new TcpClient();
        await far.ConnectAsync(IPAddress.Loopback, port, Cancel);
        await using var stream = new NetworkStream(near);
        await await Task.WhenAny(until, stream.CopyToAsync(far.GetStream(), Cancel), far.GetStream().CopyToAsync(stream, Cancel));
        near.LingerState = new LingerOption(enable: true, seconds: 0);
    }

    private static ActorSystem Start(string ports) => ActorSystem.Create("reset", $$"""
        akka { loglevel = OFF, actor.provider = remote, remote.retry-gate-closed-for = 500ms }
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", {{ports}} }
        {{TransportClass}} = "{{ConfigurationFactory.FromResource<EmbeddedConfig>("actordist.conf").GetString(TransportClass)}}"
        """);
}
