using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>Which certificates of Keystone and Nova a <c>cacert</c> accepts.</summary>
public sealed partial class OpenStackCloudSpec
{
    [Theory]
    [InlineData("root", "127.0.0.1", true)]
    [InlineData("issuer", "127.0.0.1", true)]
    [InlineData("issuer root", "127.0.0.1", true)]
    [InlineData("sibling", "127.0.0.1", false)]
    [InlineData("issuer", "127.0.0.2", false)]
    public async Task An_intermediate_is_a_trust_anchor_and_the_host_name_is_checked(string trusted, string certified, bool isAccepted)
    {
        using var root = Issue("root", null);
        using var issuer = Issue("issuer", root);
        using var sibling = Issue("sibling", root);
        using var leaf = Issue(certified, issuer);
        await _openStack.DisposeAsync();
        _openStack = await LoopbackOpenStack.StartAsync(Cancel, SslStreamCertificateContext.Create(leaf, [issuer], offline: true));
        var anchors = new[] { issuer, sibling, root }.Where(each => trusted.Contains(each.Subject["CN=".Length..], StringComparison.Ordinal));
        var file = Path.GetTempFileName();
        await File.WriteAllLinesAsync(file, anchors.Select(anchor => anchor.ExportCertificatePem()), Cancel);
        using var cloud = Client($"{Login}, cacert = \"{file.Replace('\\', '/')}\"");
        File.Delete(file);

        var listing = await cloud.ListAsync(Group, Cancel);

        Assert.Equal(isAccepted ? 1 : 0, _openStack.Logins.Count);
        Assert.Contains(isAccepted ? "no error" : "cacert", listing.Error ?? "no error", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_handshake_does_not_fetch_the_issuer()
    {
        using var download = new TcpListener(IPAddress.Loopback, 0);
        download.Start();
        using var root = Issue("root", null);
        using var leaf = Issue("127.0.0.1", root, $"http://{download.LocalEndpoint}/root.cer");
        await _openStack.DisposeAsync();
        _openStack = await LoopbackOpenStack.StartAsync(Cancel, SslStreamCertificateContext.Create(leaf, [], offline: true));
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, root.ExportCertificatePem(), Cancel);
        using var cloud = Client($"{Login}, cacert = \"{file.Replace('\\', '/')}\"");
        File.Delete(file);

        var listing = await cloud.ListAsync(Group, Cancel);

        Assert.False(download.Pending());
        Assert.Null(listing.Error);
    }

    /// <summary>A server certificate if the name is an IP address, otherwise a CA.</summary>
    private X509Certificate2 Issue(string name, X509Certificate2? issuer, string? issuerUrl = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        if (issuerUrl is not null)
            request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension(ocspUris: null, [issuerUrl]));
        if (IPAddress.TryParse(name, out var address))
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddIpAddress(address);
            request.CertificateExtensions.Add(names.Build());
        }
        else
        {
            request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        }

        var (from, until) = (_time.GetUtcNow().AddDays(-1), _time.GetUtcNow().AddDays(1));
        if (issuer is null)
            return TlsCertificates.Usable(request.CreateSelfSigned(from, until));
        using var issued = request.Create(issuer, from, until, RandomNumberGenerator.GetBytes(8));
        return TlsCertificates.Usable(issued.CopyWithPrivateKey(key));
    }
}
