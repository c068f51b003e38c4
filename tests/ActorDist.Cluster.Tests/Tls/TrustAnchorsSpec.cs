using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;
using Xunit;

namespace ActorDist.Cluster.Tests.Tls;

/// <summary>A company's root has one intermediate CA for the cluster and a sibling for something else.</summary>
public sealed class TrustAnchorsSpec : IDisposable
{
    private static readonly X509Certificate2 Root = Issue("root", issuer: null, isCa: true);
    private static readonly X509Certificate2 Ours = Issue("ours", Root, isCa: true);
    private static readonly X509Certificate2 Sibling = Issue("sibling", Root, isCa: true);
    private readonly TestCertificates _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void Should_admit_only_valid_certificates_of_the_intermediate(bool fileHasRoot, bool peerSendsRoot)
    {
        var file = _files.Write("ca.pem", $"{Ours.ExportCertificatePem()}\n{(fileHasRoot ? Root.ExportCertificatePem() : "")}");
        var anchors = NodeCertificate.Open(_files.Issue("n1") with { Authority = file }, TimeProvider.System).Authority;
        X509Certificate2[] sent = peerSendsRoot ? [Ours, Sibling, Root] : [Ours, Sibling];
        var (member, namesake, below) = (Issue("n2", Ours), Issue("ours", Root, isCa: true), Issue("below", Ours, isCa: true));

        Assert.Null(Refusal(anchors, member));
        Assert.Null(Refusal(anchors, member, sent));
        Assert.Null(Refusal(anchors, Issue("n2", below), [below, .. sent]));
        Assert.Null(Refusal(anchors, member, [Issue("ours", Root, isCa: true, key: Ours.GetECDsaPrivateKey()), Root]));
        Assert.NotNull(Refusal(anchors, Issue("n2", Sibling), sent));
        Assert.NotNull(Refusal(anchors, Issue("n2", Root), sent));
        Assert.NotNull(Refusal(anchors, Issue("n2", namesake), sent));
        Assert.NotNull(Refusal(anchors, Issue("n2", namesake), [namesake, .. sent]));
        Assert.NotNull(Refusal(anchors, Issue("n3", member), [member, .. sent]));
        Assert.Contains("expired", Refusal(anchors, Issue("n2", Ours, days: -1), sent), StringComparison.Ordinal);
    }

    [Fact]
    public void Should_reject_an_expired_intermediate()
    {
        var expired = Issue("expired", Root, isCa: true, days: -1);
        Assert.Contains("expired", Refusal(new X509Certificate2Collection(expired), Issue("n2", expired)), StringComparison.Ordinal);
    }

    [Fact]
    public void Should_keep_its_certificate_until_the_issuer_of_the_new_one_is_trusted()
    {
        var (time, files) = (new ManualTime(), _files.Issue("n1"));
        var node = NodeCertificate.Open(files, time);
        var before = node.Certificate.Thumbprint;
        var renewed = Issue("n1", Root);
        File.WriteAllText(files.Certificate, renewed.ExportCertificatePem());
        File.WriteAllText(files.Key, renewed.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.Equal(before, node.Certificate.Thumbprint);
        Assert.Contains("not issued by a trusted CA", node.Fault, StringComparison.Ordinal);

        File.AppendAllText(files.Authority, "\n" + Root.ExportCertificatePem());
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.Equal(renewed.Thumbprint, node.Certificate.Thumbprint);
    }

    [Fact]
    public void Should_issue_from_an_rsa_ca()
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=rsa", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        var ca = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        using var authority = ClusterAuthority.Read(ca.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
        var issued = authority.Issue("n1", ["127.0.0.1"], DateTimeOffset.UtcNow, TimeSpan.FromHours(1));
        Assert.Null(Refusal(new X509Certificate2Collection(ca), X509Certificate2.CreateFromPem(issued.Certificate)));
    }

    private static string? Refusal(X509Certificate2Collection anchors, X509Certificate2 shown, params X509Certificate2[] sent)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.ExtraStore.AddRange(sent);
        return PeerCertificates.Refusal(anchors, shown, chain);
    }

    private static X509Certificate2 Issue(string name, X509Certificate2? issuer, bool isCa = false, int days = 1, ECDsa? key = null)
    {
        key ??= ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isCa, hasPathLengthConstraint: false, 0, critical: true));
        return request.Create(
            issuer?.SubjectName ?? request.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuer?.GetECDsaPrivateKey() ?? key),
            DateTimeOffset.UtcNow.AddDays(-2),
            DateTimeOffset.UtcNow.AddDays(days),
            RandomNumberGenerator.GetBytes(8)).CopyWithPrivateKey(key);
    }
}
