using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Testing;

/// <summary>For tests that present a certificate in a TLS handshake.</summary>
internal static class TlsCertificates
{
    /// <summary>Reloads a certificate as PKCS #12, because Windows cannot use an in-memory key. Disposes the original.</summary>
    public static X509Certificate2 Usable(X509Certificate2 certificate)
    {
        using (certificate)
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }
}
