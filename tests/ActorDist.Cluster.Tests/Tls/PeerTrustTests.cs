using System.Net.Security;
using ActorDist.Cluster.Tls;
using Xunit;

namespace ActorDist.Cluster.Tests.Tls;

/// <summary>TLS reports <see cref="SslPolicyErrors.None"/> for a certificate that the system trusts for the host name.</summary>
public sealed class PeerTrustTests : IDisposable
{
    private readonly TestCertificates _cluster = new("cluster");
    private readonly TestCertificates _public = new("public");

    public void Dispose()
    {
        _cluster.Dispose();
        _public.Dispose();
    }

    [Fact]
    public void A_node_with_a_certificate_of_its_cluster_calls_only_nodes_of_that_CA()
    {
        var check = PeerCertificates.HttpsCheck(IssuedBy(_cluster));

        Assert.True(Accepts(check, _cluster, SslPolicyErrors.RemoteCertificateChainErrors));
        Assert.False(Accepts(check, _cluster, SslPolicyErrors.RemoteCertificateNameMismatch));
        Assert.False(Accepts(check, _public, SslPolicyErrors.None));
    }

    [Fact]
    public void A_node_with_a_public_HTTP_certificate_calls_nodes_that_have_one_for_their_name()
    {
        var check = PeerCertificates.HttpsCheck(IssuedBy(_public));

        Assert.True(Accepts(check, _public, SslPolicyErrors.None));
        Assert.False(Accepts(check, _public, SslPolicyErrors.RemoteCertificateNameMismatch));
    }

    [Fact]
    public void Without_a_CA_no_peer_is_checked_against_the_system() =>
        Assert.Contains("has no CA", PeerCertificates.Refusal([], IssuedBy(_public).Certificate, sent: null), StringComparison.Ordinal);

    private bool Accepts(RemoteCertificateValidationCallback check, TestCertificates issuer, SslPolicyErrors errors) =>
        check(this, IssuedBy(issuer).Certificate, chain: null, errors);

    private NodeCertificate IssuedBy(TestCertificates issuer) =>
        NodeCertificate.Open(issuer.Issue("n1") with { Authority = _cluster.AuthorityFile }, TimeProvider.System);
}
