using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.OpenApi;

/// <summary>Two nodes as in production: TLS, and a token for reads too.</summary>
[FullTier]
public sealed class SecuredHttpSpec() : ClusterTest(
    RealCluster.Of(2, Downing.Off).WithTls() with { Cloud = CloudSpec.Of(freePort: true, "0") })
{
    private static readonly string Folder = Path.Combine(Script.Root, "tests/ActorDist.SystemTests/OpenApi");

    [Fact]
    public async Task Should_match_its_OpenAPI_document_and_serve_a_generated_client()
    {
        Assert.SkipUnless(Directory.Exists(Path.Combine(Folder, "node_modules")), "The OpenAPI validator is missing. Run ./scripts/dev/install-test-tools.sh.");
        var environment = new Dictionary<string, string?>
        {
            ["NODE_EXTRA_CA_CERTS"] = Path.Combine(Home.Folder, "n1/tls/authority.pem"),
            ["ACTORDIST_TOKEN"] = (await File.ReadAllTextAsync(Path.Combine(Home.Folder, "n1/tls/tokens"), Cancellation)).Trim(),
        };

        var result = await Script.RunAsync(
            "/usr/bin/env", Home.Folder, environment, "node", Path.Combine(Folder, "check.mjs"), $"{Home.Nodes[0].Spec.Http}", Path.Combine(Home.Folder, "client"));

        Assert.True(result.ExitCode == 0, $"{result}");
        TestContext.Current.TestOutputHelper?.WriteLine(result.LastLine);
    }

    [Fact]
    public async Task Should_offer_HTTP2_to_browsers_and_download_nothing_in_a_handshake()
    {
        var (node, streamPort) = (Home.Node("n2"), FreePorts.Next());
        await node.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        Home.Save(Home.Spec.WithSettings("n2", $"actordist.registers.stream-port={streamPort}"));
        await Cluster.RestoreAsync(Cancellation);
        using var issuer = new TcpListener(IPAddress.Loopback, 0);
        issuer.Start();
        using var certificate = IssuedBy($"http://{issuer.LocalEndpoint}/issuer.cer");

        await Task.WhenAll(RejectedAsync(node.Spec.Port, certificate), RejectedAsync(streamPort, certificate));

        using var http = LabCredentials.Client(node.Spec.Http, RealCluster.Deadline);
        http.DefaultRequestVersion = HttpVersion.Version20;
        using var alive = await http.GetAsync("alive", Cancellation);
        Assert.Equal((false, HttpVersion.Version20), (issuer.Pending(), alive.Version));
    }

    /// <summary>Returns when the node has checked the certificate and closed the connection.</summary>
    private static async Task RejectedAsync(int port, X509Certificate2 certificate)
    {
        using var tcp = new TcpClient();
        await tcp.ConnectAsync(IPAddress.Loopback, port, Cancellation);
        await using var tls = new SslStream(tcp.GetStream());
        var options = LabCredentials.ClientOptions();
        options.TargetHost = NodeSpec.Loopback;
        options.ClientCertificateContext = SslStreamCertificateContext.Create(certificate, additionalCertificates: null, offline: true);
        await tls.AuthenticateAsClientAsync(options, Cancellation);
        var end = await Record.ExceptionAsync(() => tls.ReadExactlyAsync(new byte[1], Cancellation).AsTask().WaitAsync(RealCluster.Deadline, Cancellation));
        Assert.True(end is IOException or AuthenticationException, $"{end}");
    }

    private static X509Certificate2 IssuedBy(string url)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=stranger", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension(ocspUris: null, [url]));
        using var issued = request.Create(
            new X500DistinguishedName("CN=unknown CA"), X509SignatureGenerator.CreateForECDsa(key), DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1), [1]);
        return TlsCertificates.Usable(issued.CopyWithPrivateKey(key));
    }
}
