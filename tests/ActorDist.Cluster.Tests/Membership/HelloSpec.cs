using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Membership;
using Akka.Event;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>How a crash probe classifies each possible response from a member's hello port.</summary>
public sealed class HelloSpec : IDisposable
{
    private static readonly MemberKey Member = new("akka.tcp://actordist@127.0.0.1:4053", -17);
    private readonly List<IDisposable> _sockets = [];

    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());

    [Fact]
    public async Task A_probe_recognizes_the_expected_process()
    {
        var listener = Listener(Member);

        Assert.Equal(ProbeResult.Hello, await HelloProbe.LookAsync(listener.EndPoint, Member));
        Assert.Equal(ProbeResult.Hello, await HelloProbe.LookAsync(listener.EndPoint, Member));
    }

    [Fact]
    public async Task A_probe_detects_a_restart_by_the_new_uid()
    {
        var listener = Listener(Member with { Uid = 18 });

        Assert.Equal(ProbeResult.OtherIncarnation, await HelloProbe.LookAsync(listener.EndPoint, Member));
    }

    [Fact]
    public async Task A_probe_of_a_closed_port_is_refused()
    {
        var listener = Listener(Member);
        listener.Dispose();

        Assert.Equal(ProbeResult.Refused, await HelloProbe.LookAsync(listener.EndPoint, Member));
    }

    [Fact]
    public async Task An_open_port_without_an_answer_is_reported_as_silent()
    {
        // The kernel accepts connections for a paused process.
        Assert.Equal(ProbeResult.Silent, await HelloProbe.LookAsync(Stranger(null), Member));
    }

    [Theory]
    [InlineData("HTTP/1.1 400 Bad Request\r\n\r\n")]
    [InlineData("actordist-hello/1 akka.tcp://actordist@127.0.0.1:4053\n")]
    [InlineData("actordist-hello/1 akka.tcp://actordist@127.0.0.1:4053 many\n")]
    [InlineData("actordist-hello/2 akka.tcp://actordist@127.0.0.1:4053 -17\n")]
    public async Task An_answer_from_another_program_is_ambiguous(string words) =>
        Assert.Equal(ProbeResult.Ambiguous, await HelloProbe.LookAsync(Stranger(words), Member));

    [Fact]
    public async Task An_oversized_answer_is_ambiguous() =>
        Assert.Equal(ProbeResult.Ambiguous, await HelloProbe.LookAsync(Stranger(new string('x', 100_000)), Member));

    [Fact]
    public async Task A_connection_that_closes_without_an_answer_is_reported_as_reset() =>
        Assert.Equal(ProbeResult.Reset, await HelloProbe.LookAsync(Stranger(""), Member));

    [Fact]
    public async Task Idle_connections_do_not_block_the_listener()
    {
        var listener = Listener(Member);
        for (var i = 0; i < 100; i++)
        {
            var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            _sockets.Add(client);
            await client.ConnectAsync(listener.EndPoint, TestContext.Current.CancellationToken);
        }

        Assert.Equal(ProbeResult.Hello, await HelloProbe.LookAsync(listener.EndPoint, Member));
    }

    private HelloListener Listener(MemberKey self)
    {
        var listener = new HelloListener(new IPEndPoint(IPAddress.Loopback, 0), self, NoLogger.Instance);
        _sockets.Add(listener);
        return listener;
    }

    /// <summary>Starts a server that is not a node. It sends the text and disconnects, or stays silent if the text is null.</summary>
    private IPEndPoint Stranger(string? words)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        _sockets.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Listen();
        if (words is not null)
        {
            _ = Task.Run(async () =>
            {
                using var client = await socket.AcceptAsync();
                await client.SendAsync(System.Text.Encoding.ASCII.GetBytes(words));
            });
        }

        return (IPEndPoint)socket.LocalEndPoint!;
    }
}
