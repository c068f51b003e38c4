using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Cluster.Tls;

/// <summary>Validates the certificates of other nodes.</summary>
internal static class PeerCertificates
{
    /// <summary>Validates a peer's certificate.</summary>
    /// <param name="authority">The trusted CAs, roots or intermediates. If empty, every certificate is rejected.</param>
    /// <param name="certificate">The peer's certificate.</param>
    /// <param name="sent">The chain that the peer sent.</param>
    /// <returns>The reason for rejecting it, or null.</returns>
    public static string? Refusal(X509Certificate2Collection authority, X509Certificate? certificate, X509Chain? sent)
    {
        if (certificate is null)
            return "it presented no certificate";
        if (authority.Count == 0)
            return "this node has no CA to check its certificate against";
        var known = certificate as X509Certificate2 ?? X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
        return TrustAnchors.Refusal(authority, known, TrustAnchors.SentWith(sent)) is { } cause
            ? $"its certificate '{known.Subject}' was rejected: {cause}"
            : null;
    }

    /// <summary>Creates a callback that validates a server's certificate chain and host name.</summary>
    /// <param name="authority">The only CAs to trust.</param>
    public static RemoteCertificateValidationCallback ServerCheck(Func<X509Certificate2Collection> authority) =>
        (_, certificate, chain, errors) =>
            errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateChainErrors
            && Refusal(authority(), certificate, chain) is null;

    /// <summary>
    /// Creates a callback for another node's HTTPS listener. If the operator gave this node's listener a certificate from outside the
    /// cluster's CA, the others have such ones too. The system's CAs then apply as for any web server, with the host name checked.
    /// </summary>
    /// <param name="own">The certificate of this node's HTTPS listener.</param>
    internal static RemoteCertificateValidationCallback HttpsCheck(NodeCertificate own)
    {
        var byAuthority = ServerCheck(() => own.Authority);
        return (sender, certificate, chain, errors) =>
            byAuthority(sender, certificate, chain, errors) || (!own.IsFromAuthority && errors == SslPolicyErrors.None);
    }
}
