using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor.Setup;

namespace ActorDist.Cluster.Tls;

/// <summary>Tells the transport, which Akka makes by itself, what it shows and whom it takes.</summary>
/// <param name="certificate">The node's certificate.</param>
public sealed class TlsSetup(NodeCertificate certificate) : Setup
{
    /// <summary>The node's certificate.</summary>
    public NodeCertificate Certificate => certificate;

    /// <summary>Whether a peer must show a certificate for the name that it was asked at; else any of the authority will do.</summary>
    public bool ChecksNames { get; init; }

    /// <summary>Whether peers that open a connection must show a certificate.</summary>
    public bool AsksClients { get; init; } = true;

    /// <summary>Whether anybody is let in, whatever the certificate; for trials only.</summary>
    public bool TakesAnybody { get; init; }

    /// <summary>Why a peer's certificate is rejected, or null if it is accepted.</summary>
    internal string? Refusal(X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors, bool checksNames) => TakesAnybody
        ? null
        : checksNames && errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
            ? "its certificate is for another name (akka.remote.dot-netty.tcp.ssl.validate-certificate-hostname)"
            : PeerCertificates.Refusal(Certificate.Authority, shown, chain);
}
