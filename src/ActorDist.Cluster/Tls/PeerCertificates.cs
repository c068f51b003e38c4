using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Cluster.Tls;

/// <summary>Validates the certificates of other nodes.</summary>
public static class PeerCertificates
{
    /// <summary>Validates a peer's certificate.</summary>
    /// <param name="authority">The trusted CAs, roots or intermediates. If empty, the system's CAs apply.</param>
    /// <param name="certificate">The peer's certificate.</param>
    /// <param name="sent">The chain that the peer sent.</param>
    /// <returns>The reason for rejecting it, or null.</returns>
    public static string? Refusal(X509Certificate2Collection authority, X509Certificate? certificate, X509Chain? sent)
    {
        if (certificate is null)
            return "it presented no certificate";
        var known = certificate as X509Certificate2 ?? X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
        return TrustAnchors.Refusal(authority, known, TrustAnchors.SentWith(sent)) is { } cause
            ? $"its certificate '{known.Subject}' was rejected: {cause}"
            : null;
    }

    /// <summary>Creates a callback that validates a server's certificate chain and host name.</summary>
    /// <param name="authority">The CAs to trust in addition to the system's.</param>
    public static RemoteCertificateValidationCallback ServerCheck(Func<X509Certificate2Collection> authority) => (_, certificate, chain, errors) =>
        errors == SslPolicyErrors.None
        || (errors == SslPolicyErrors.RemoteCertificateChainErrors && authority() is { Count: > 0 } roots && Refusal(roots, certificate, chain) is null);
}
