using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Cluster.Tls;

/// <summary>Tells the certificates of other nodes from strangers'.</summary>
public static class PeerCertificates
{
    /// <summary>Checks who is at the other end.</summary>
    /// <param name="authority">The trusted CAs, roots or intermediates. If empty, the system's CAs apply.</param>
    /// <param name="certificate">What the other side showed.</param>
    /// <param name="sent">The chain that it sent along.</param>
    /// <returns>Why it is not let in, or null.</returns>
    public static string? Refusal(X509Certificate2Collection authority, X509Certificate? certificate, X509Chain? sent)
    {
        if (certificate is null)
            return "it presented no certificate";
        var known = certificate as X509Certificate2 ?? X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
        return TrustAnchors.Refusal(authority, known, TrustAnchors.SentWith(sent)) is { } cause
            ? $"its certificate '{known.Subject}' was rejected: {cause}"
            : null;
    }

    /// <summary>Checks a server as a client of it does: the authority, and that the certificate is for the name that was asked.</summary>
    /// <param name="authority">Roots that count beside the system's.</param>
    public static RemoteCertificateValidationCallback ServerCheck(Func<X509Certificate2Collection> authority) => (_, certificate, chain, errors) =>
        errors == SslPolicyErrors.None
        || (errors == SslPolicyErrors.RemoteCertificateChainErrors && authority() is { Count: > 0 } roots && Refusal(roots, certificate, chain) is null);
}
