using System.Net;
using System.Net.NetworkInformation;
using System.Net.Security;
using System.Net.Sockets;
using ActorDist.Cluster.Tls;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote;
using Xunit;

namespace ActorDist.Cluster.Tests.Tls;

/// <summary>Actor systems of this process that speak TLS with each other.</summary>
public sealed class TlsTransportSpec : IAsyncLifetime
{
    private readonly TestCertificates _certificates = new();
    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_systems.Select(system => system.Terminate()));
        _certificates.Dispose();
    }

    [Fact]
    public async Task Nodes_with_the_same_CA_exchange_small_and_large_frames()
    {
        var (one, other) = (Start(_certificates.Issue("n1")), Start(_certificates.Issue("n2")));
        Assert.Equal("akka.ssl.tcp", AddressOf(one).Protocol);
        foreach (var length in new[] { 1, 100_000, 900_000 })
            Assert.Equal(length, (await EchoAsync(one, AddressOf(other), new string('x', length))).Length);
        Assert.Equal("back", await EchoAsync(other, AddressOf(one), "back"));
    }

    [Fact]
    public async Task A_node_from_another_CA_is_rejected_even_if_that_CA_has_the_same_name()
    {
        using var forged = new TestCertificates();
        var node = Start(_certificates.Issue("n1"));
        var stranger = Start(forged.Issue("n1") with { Authority = _certificates.AuthorityFile });
        await Assert.ThrowsAsync<AskTimeoutException>(() => EchoAsync(stranger, AddressOf(node), "in"));
        await Assert.ThrowsAsync<AskTimeoutException>(() => EchoAsync(node, AddressOf(stranger), "out"));
        await StaysAsync(node);
    }

    [Theory]
    [InlineData(false, "it presented no certificate")]
    [InlineData(true, "its certificate 'CN=stranger")]
    public async Task A_peer_without_a_certificate_of_the_cluster_is_rejected(bool hasCertificate, string reason)
    {
        using var foreign = new TestCertificates();
        var certificate = NodeCertificate.Open(_certificates.Issue("n1"), TimeProvider.System);
        var node = Start(certificate);
        using var warnings = Inbox.Create(node);
        node.EventStream.Subscribe(warnings.Receiver, typeof(Warning));
        using var client = new TcpClient("127.0.0.1", AddressOf(node).Port!.Value);
        await using var tls = new SslStream(client.GetStream());

        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = "127.0.0.1",
                ClientCertificateContext =
                    hasCertificate ? NodeCertificate.Open(foreign.Issue("stranger"), TimeProvider.System).Context : null,
                RemoteCertificateValidationCallback = PeerCertificates.ServerCheck(() => certificate.Authority),
            },
            Cancel);

        Assert.Contains($"was rejected: {reason}", $"{await warnings.ReceiveAsync(TimeSpan.FromSeconds(20))}", StringComparison.Ordinal);
        var end = await Record.ExceptionAsync(
            () => client.GetStream().CopyToAsync(Stream.Null, Cancel).WaitAsync(Eventually.Patience, Cancel));
        Assert.True(end is null or IOException, $"The connection stayed open: {end}");
    }

    [Fact]
    public async Task An_aborted_handshake_affects_only_its_own_connection()
    {
        var node = Start(_certificates.Issue("n1"));
        using var rude = new TcpListener(IPAddress.Loopback, 0);
        rude.Start();
        var closing = CloseAllAsync(rude);
        var failure = Failure(node);
        var address = new Address("akka.ssl.tcp", "tls", "127.0.0.1", ((IPEndPoint)rude.LocalEndpoint).Port);
        await Assert.ThrowsAsync<AskTimeoutException>(() => EchoAsync(node, address, "hello"));
        Assert.Contains("No connection with", (await failure).Message, StringComparison.Ordinal);
        rude.Stop();
        await closing;

        // The same for incoming connections: no handshake, half of one, and a plain HTTP request.
        foreach (var bytes in new byte[][] { [], [0x16, 3, 1], "GET / HTTP/1.1\r\n\r\n"u8.ToArray() })
        {
            using var client = new TcpClient("127.0.0.1", AddressOf(node).Port!.Value);
            await client.GetStream().WriteAsync(bytes, Cancel);
        }

        await StaysAsync(node);
    }

    [Fact]
    public async Task A_node_adds_connection_attempts_while_its_SYNs_are_lost()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test relies on Linux, which drops a SYN if the accept queue is full.");
        using var full = new TcpListener(IPAddress.Loopback, 0);
        full.Start(backlog: 0);
        var port = ((IPEndPoint)full.LocalEndpoint).Port;
        using var queued = new TcpClient("127.0.0.1", port);
        var node = Start(_certificates.Issue("n1"));

        node.ActorSelection($"{AddressOf(node).WithPort(port)}/user/echo").Tell("hello");

        await Eventually.HoldsAsync(() => PendingAttempts() > 1);
        await node.Terminate();
        await Eventually.HoldsAsync(() => PendingAttempts() == 0);

        int PendingAttempts() => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpConnections()
            .Count(connection => connection.State is TcpState.SynSent && connection.RemoteEndPoint.Port == port);
    }

    [Fact]
    public async Task A_renewed_certificate_is_used_without_a_restart_and_a_half_written_file_is_ignored()
    {
        var time = new ManualTime();
        var files = _certificates.Issue("n1");
        var certificate = NodeCertificate.Open(files, time);
        var node = Start(certificate);
        var first = await ShownAsync(node);
        Assert.Equal(certificate.Certificate.GetCertHashString(), first);

        _certificates.Write("n1.pem", "-----BEGIN CERTIFICATE-----\nMIIB");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.Equal(first, await ShownAsync(node));
        Assert.Contains("n1.pem", certificate.Fault, StringComparison.Ordinal);

        _certificates.Issue("n1");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.NotEqual(first, await ShownAsync(node), StringComparer.Ordinal);
        Assert.Null(certificate.Fault);
    }

    private ActorSystem Start(CertificateFiles files) => Start(NodeCertificate.Open(files, TimeProvider.System));

    private ActorSystem Start(NodeCertificate certificate)
    {
        var config = ConfigurationFactory.ParseString($$"""
            akka {
              loglevel = WARNING
              loggers = []
              stdout-loglevel = OFF
              actor.provider = remote
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              remote.dot-netty.tcp {
                hostname = "127.0.0.1"
                port = 0
                maximum-frame-size = 1 MiB
                transport-class = "{{typeof(TlsTransport).AssemblyQualifiedName}}"
              }
            }
            """);
        var system = ActorSystem.Create("tls", ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config), new TlsSetup(certificate)));
        system.ActorOf(Props.Create(() => new Echo()), "echo");
        _systems.Add(system);
        return system;
    }

    private static Address AddressOf(ActorSystem system) => ((ExtendedActorSystem)system).Provider.DefaultAddress;

    private static Task<string> EchoAsync(ActorSystem from, Address to, string text) =>
        from.ActorSelection($"{to}/user/echo").Ask<string>(text, TimeSpan.FromSeconds(3));

    /// <summary>Asserts that the system still runs and answers. Akka's own transport shut it down after a failed handshake.</summary>
    private async Task StaysAsync(ActorSystem system)
    {
        var other = Start(_certificates.Issue("witness"));
        Assert.Equal("there", await EchoAsync(other, AddressOf(system), "there"));
        Assert.False(system.WhenTerminated.IsCompleted);
        Assert.Null(CoordinatedShutdown.Get(system).ShutdownReason);
    }

    private static async Task<Exception> Failure(ActorSystem system)
    {
        var inbox = Inbox.Create(system);
        system.EventStream.Subscribe(inbox.Receiver, typeof(AssociationErrorEvent));
        return ((AssociationErrorEvent)await inbox.ReceiveAsync(TimeSpan.FromSeconds(20))).Cause;
    }

    private static async Task CloseAllAsync(TcpListener listener)
    {
        try
        {
            while (true)
            {
                using var connection = await listener.AcceptTcpClientAsync(Cancel);
            }
        }
        catch (SocketException)
        {
            // The test has stopped the listener.
        }
    }

    private async Task<string> ShownAsync(ActorSystem system)
    {
        var shown = "";
        using var client = new TcpClient("127.0.0.1", AddressOf(system).Port!.Value);
        await using var tls = new SslStream(client.GetStream());
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = "127.0.0.1",
                ClientCertificateContext = NodeCertificate.Open(_certificates.Issue("reader"), TimeProvider.System).Context,
                RemoteCertificateValidationCallback = (_, certificate, _, _) => (shown = certificate!.GetCertHashString()).Length > 0,
            },
            Cancel);
        return shown;
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }
}
