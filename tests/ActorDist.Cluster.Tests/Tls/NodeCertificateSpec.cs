using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Cluster.Tests.Tls;

/// <summary>Loads certificates in the formats that users and their tools supply.</summary>
public sealed class NodeCertificateSpec : IDisposable
{
    private readonly TestCertificates _certificates = new();

    public void Dispose() => _certificates.Dispose();

    [Theory]
    [InlineData("two files")]
    [InlineData("one file, key first")]
    [InlineData("chain first")]
    [InlineData("mark and CRLF")]
    [InlineData("encrypted key")]
    [InlineData("PKCS #12")]
    public void Should_find_the_certificate_of_the_key(string form)
    {
        var files = _certificates.Issue("n1");
        var (pem, key) = (File.ReadAllText(files.Certificate), File.ReadAllText(files.Key));
        using var own = X509Certificate2.CreateFromPem(pem, key);
        var given = form switch
        {
            "one file, key first" => new CertificateFiles(_certificates.Write("all.pem", key + pem)),
            "chain first" => files with { Certificate = _certificates.Write("turned.pem", _certificates.Authority.CertificatePem + "\n" + own.ExportCertificatePem()) },
            "mark and CRLF" => files with { Certificate = _certificates.Write("crlf.pem", "\uFEFF" + pem.ReplaceLineEndings("\r\n")) },
            "encrypted key" => files with { Key = _certificates.Write("secret.key", Encrypted(own)), Password = "s3cret" },
            "PKCS #12" => new CertificateFiles(Pkcs12(own), "", "s3cret"),
            _ => files,
        };
        Assert.Equal(own.GetCertHashString(), NodeCertificate.Open(given, TimeProvider.System).Certificate.GetCertHashString());
    }

    [Theory]
    [InlineData("no such file", "missing.pem")]
    [InlineData("another's key", "belongs to none")]
    [InlineData("no key", "no private key")]
    [InlineData("a key for a certificate", "no certificate in PEM")]
    [InlineData("an authority without root", "has no root")]
    [InlineData("a wrong password", "password")]
    public void Should_say_what_is_wrong_in_one_sentence(string fault, string named)
    {
        var (files, other) = (_certificates.Issue("n1"), _certificates.Issue("n2"));
        using var own = X509Certificate2.CreateFromPem(File.ReadAllText(files.Certificate), File.ReadAllText(files.Key));
        var given = fault switch
        {
            "no such file" => files with { Certificate = "missing.pem" },
            "another's key" => files with { Key = other.Key },
            "no key" => files with { Key = "" },
            "a key for a certificate" => files with { Certificate = files.Key },
            "an authority without root" => files with { Authority = _certificates.Write("leaf.pem", own.ExportCertificatePem()) },
            _ => files with { Key = _certificates.Write("secret.key", Encrypted(own)), Password = "guess" },
        };
        var error = Assert.Throws<ConfigurationException>(() => NodeCertificate.Open(given, TimeProvider.System)).Message;
        Assert.Contains(named, error, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', error);
    }

    [Fact]
    public async Task Should_send_the_intermediate_certificate_along()
    {
        var now = DateTimeOffset.UtcNow;
        using var key = RSA.Create(2048);
        using var rootKey = RSA.Create(2048);
        using var root = Authority("root", rootKey).CreateSelfSigned(now.AddHours(-1), now.AddHours(1));
        using var intermediateKey = RSA.Create(2048);
        using var intermediate = Authority("intermediate", intermediateKey).Create(root, now.AddHours(-1), now.AddMinutes(59), [1]).CopyWithPrivateKey(intermediateKey);
        var request = new CertificateRequest("CN=n1", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var leaf = request.Create(intermediate, now.AddHours(-1), now.AddMinutes(58), [2]);
        var certificate = NodeCertificate.Open(
            new CertificateFiles(
                _certificates.Write("fullchain.pem", $"{leaf.ExportCertificatePem()}\n{intermediate.ExportCertificatePem()}\n"),
                _certificates.Write("privkey.pem", key.ExportPkcs8PrivateKeyPem())),
            TimeProvider.System);

        Assert.Empty(certificate.Authority);
        var refusal = await ShowAsync(certificate, new X509Certificate2Collection(root));
        Assert.Null(refusal);
    }

    /// <summary>
    /// Runs a TLS handshake with a client that trusts the given roots. Returns its objection to the certificate, or null.
    /// </summary>
    private static async Task<string?> ShowAsync(NodeCertificate certificate, X509Certificate2Collection roots)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint, cancel);
        using var server = await listener.AcceptTcpClientAsync(cancel);
        await using var shown = new SslStream(server.GetStream());
        var showing = shown.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Context }, cancel);
        string? refusal = "nothing was shown";
        await using var looking = new SslStream(client.GetStream(), leaveInnerStreamOpen: false, (_, given, chain, _) =>
        {
            refusal = PeerCertificates.Refusal(roots, given, chain);
            return true;
        });
        await looking.AuthenticateAsClientAsync("n1");
        await showing;
        return refusal;
    }

    private static CertificateRequest Authority(string name, RSA key)
    {
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: true, hasPathLengthConstraint: false, 0, critical: true));
        return request;
    }

    private static string Encrypted(X509Certificate2 certificate)
    {
        using var key = certificate.GetECDsaPrivateKey()!;
        return key.ExportEncryptedPkcs8PrivateKeyPem("s3cret", new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1000));
    }

    private string Pkcs12(X509Certificate2 certificate)
    {
        var path = _certificates.Write("node.pfx", "");
        File.WriteAllBytes(path, certificate.Export(X509ContentType.Pkcs12, "s3cret"));
        return path;
    }
}
