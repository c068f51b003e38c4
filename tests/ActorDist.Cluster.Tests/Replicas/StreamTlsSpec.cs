using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using ActorDist.Cluster.Registers.Schema;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Cluster.Tests.Tls;
using ActorDist.Cluster.Tls;
using Akka.Actor;
using Akka.Event;
using Xunit;
using ReplicaId = ActorDist.Core.Consensus.ReplicaId;

namespace ActorDist.Cluster.Tests.Replicas;

public sealed class StreamTlsSpec : IDisposable
{
    private static readonly ReplicaId Server = new(1, 2);

    private readonly TestCertificates _cluster = new();
    private readonly TestCertificates _foreign = new("foreign CA");
    private readonly CancellationTokenSource _timeout = new(Eventually.Patience);
    private readonly ConcurrentQueue<Frame> _received = new();
    private readonly ManualTime _time = new();

    public void Dispose()
    {
        _cluster.Dispose();
        _foreign.Dispose();
        _timeout.Dispose();
    }

    [Fact]
    public async Task Frames_up_to_the_size_limit_arrive_whole_and_in_order()
    {
        using var listener = Listen(_cluster.Issue("n1"));
        using var writer = new FrameWriter(await ConnectAsync(listener, Setup(_cluster.Issue("n2"))));
        Frame[] frames = [.. Enumerable.Range(3, 18).Select(bits => new Frame { Passenger = ReplicaWire.Share(new byte[(1 << bits) - 4]) })];
        Assert.Equal(FrameLength.Max, frames[^1].CalculateSize());

        foreach (var frame in frames)
            writer.Send(frame);

        await Eventually.HoldsAsync(() => _received.Count == frames.Length);
        Assert.Equal(frames, _received);
    }

    [Theory]
    [InlineData("foreign client", "rejected this node's certificate")]
    [InlineData("foreign server", "CN=stranger")]
    [InlineData("wrong host", "validate-certificate-hostname")]
    [InlineData("wrong node", "a different node")]
    public async Task A_failed_handshake_names_its_cause(string fault, string cause)
    {
        // The stranger trusts the cluster, so only the cluster's own check can fail.
        var stranger = _foreign.Issue("stranger") with { Authority = _cluster.AuthorityFile };
        using var listener = Listen(fault is "foreign server" ? stranger : _cluster.Issue("n1", fault is "wrong host" ? "n1.example" : "127.0.0.1"));
        var client = Setup(fault is "foreign client" ? stranger : _cluster.Issue("n2"));

        var error = await Assert.ThrowsAsync<AuthenticationException>(
            () => ConnectAsync(listener, client, fault is "wrong node" ? new ReplicaId(1, 3) : Server));

        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_client_without_a_certificate_delivers_no_frame(bool usesTls)
    {
        using var listener = Listen(_cluster.Issue("n1"));
        await using var tcp = await StreamSockets.ConnectAsync(listener.EndPoint, _timeout.Token);
        await using var tls = new SslStream(tcp);
        if (usesTls)
        {
            var trust = PeerCertificates.ServerCheck(() => Setup(_cluster.Issue("n2")).Certificate.Authority);
            await tls.AuthenticateAsClientAsync(new() { TargetHost = "127.0.0.1", RemoteCertificateValidationCallback = trust }, _timeout.Token);
        }

        using var writer = new FrameWriter(usesTls ? tls : tcp);
        writer.Send(new Frame { Epoch = 1 });

        await AssertClosedAsync(tcp);
        Assert.Empty(_received);
    }

    [Fact]
    public void A_node_with_TLS_opens_no_plain_port()
    {
        using var system = ActorSystem.Create("streams", BootstrapSetup.Create().WithConfig("akka.loglevel = OFF").And(Setup(_cluster.Issue("n1"))));
        var loopback = new IPEndPoint(IPAddress.Loopback, 0);
        using var listeners = new StreamListeners(loopback, loopback, Server, system, Receive);

        Assert.NotNull(listeners.Tls);
        Assert.Null(listeners.Plain);
    }

    [Fact]
    public async Task A_silent_client_is_disconnected()
    {
        using var listener = Listen(_cluster.Issue("n1"), TimeSpan.FromMilliseconds(50));
        await using var tcp = await StreamSockets.ConnectAsync(listener.EndPoint, _timeout.Token);
        await AssertClosedAsync(tcp);
    }

    [Fact]
    public async Task Renewal_keeps_open_streams_and_applies_to_new_ones()
    {
        using var listener = Listen(_cluster.Issue("n1"));
        var client = Setup(_cluster.Issue("n2"));
        using var open = new FrameWriter(await ConnectAsync(listener, client));

        var (newServer, newClient) = (Setup(_cluster.Issue("n1")), Setup(_cluster.Issue("n2")));
        _time.Advance(TimeSpan.FromMinutes(1));

        await using var renewed = (SslStream)await ConnectAsync(listener, client);
        Assert.Equal(newServer.Certificate.Certificate.RawData, renewed.RemoteCertificate!.GetRawCertData());
        Assert.Equal(newClient.Certificate.Certificate.RawData, renewed.LocalCertificate!.GetRawCertData());
        open.Send(new Frame { Epoch = 1 });
        await Eventually.HoldsAsync(() => _received.Count == 1);
    }

    private async Task AssertClosedAsync(Stream connection)
    {
        var end = await Record.ExceptionAsync(() => connection.CopyToAsync(Stream.Null, _timeout.Token));
        Assert.True(end is null or IOException or ObjectDisposedException, $"The connection stayed open: {end}");
    }

    /// <summary>Streams require a client certificate even if Akka.Remote does not.</summary>
    private TlsSetup Setup(CertificateFiles files) => new(NodeCertificate.Open(files, _time)) { ChecksNames = true, AsksClients = false };

    private Task<Stream> ConnectAsync(StreamListener listener, TlsSetup client, ReplicaId? expected = null) =>
        StreamTls.ConnectAsync(client, new DnsEndPoint("127.0.0.1", listener.EndPoint.Port), expected ?? Server, _timeout.Token);

    private StreamListener Listen(CertificateFiles files, TimeSpan? handshakeTimeout = null)
    {
        var tls = Setup(files);
        return new StreamListener(new IPEndPoint(IPAddress.Loopback, 0), tcp => StreamTls.Accept(tls, tcp, Server), Receive, NoLogger.Instance)
        {
            HandshakeTimeout = handshakeTimeout ?? 2 * Eventually.Patience,
        };
    }

    private void Receive(IReadOnlyList<ReadOnlyMemory<byte>> frames)
    {
        foreach (var bytes in frames)
            _received.Enqueue(Frame.Parser.ParseFrom(bytes.Span));
    }
}
