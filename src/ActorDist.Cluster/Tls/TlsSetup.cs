using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor.Setup;

namespace ActorDist.Cluster.Tls;

/// <summary>Passes the certificate and trust settings to the TLS transport, which Akka instantiates.</summary>
internal sealed class TlsSetup(NodeCertificate certificate) : Setup
{
    /// <summary>The node's certificate.</summary>
    public NodeCertificate Certificate => certificate;

    /// <summary>Whether a server's certificate must match its host name. Otherwise any certificate from the CA is accepted.</summary>
    public bool ChecksNames { get; init; }

    /// <summary>Whether connecting peers must present a client certificate.</summary>
    public bool AsksClients { get; init; } = true;

    /// <summary>Disables certificate validation. For testing only.</summary>
    public bool TakesAnybody { get; init; }

    /// <summary>Why a peer's certificate is rejected, or null if it is accepted.</summary>
    internal string? Refusal(X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors, bool checksNames) => TakesAnybody
        ? null
        : checksNames && errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
            ? "its certificate is for another name (akka.remote.dot-netty.tcp.ssl.validate-certificate-hostname)"
            : PeerCertificates.Refusal(Certificate.Authority, shown, chain);
}
