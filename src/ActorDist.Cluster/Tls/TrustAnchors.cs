using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Cluster.Tls;

/// <summary>
/// Validates a certificate against CAs that may be roots or intermediates (RFC 5280, section 6.1). X509Chain alone trusts only
/// self-signed roots. pbm and the client compile this file too.
/// </summary>
internal static class TrustAnchors
{
    private const X509ChainStatusFlags UnknownIssuer = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;

    /// <summary>
    /// The key usage required of a peer. It applies in both directions, because a node also presents its server certificate as a client.
    /// </summary>
    private static readonly Oid ServerAuthentication = new("1.3.6.1.5.5.7.3.1");

    /// <summary>For the chain that SslStream builds before its callback. By default it fetches the URLs in an unauthenticated peer's certificate.</summary>
    public static X509ChainPolicy Offline() => new() { RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true };

    public static SslClientAuthenticationOptions ClientOptions(RemoteCertificateValidationCallback check) =>
        new() { CertificateChainPolicy = Offline(), RemoteCertificateValidationCallback = check };

    /// <summary>The certificates that the other side sent in a handshake.</summary>
    public static IEnumerable<X509Certificate2> SentWith(X509Chain? chain) =>
        chain is null ? [] : chain.ChainPolicy.ExtraStore.Concat(chain.ChainElements.Select(element => element.Certificate));

    /// <summary>Why a certificate is rejected, or null if it is valid. Without anchors, as pbm may be, the system's CAs apply.</summary>
    public static string? Refusal(X509Certificate2Collection anchors, X509Certificate2 certificate, IEnumerable<X509Certificate2> sent)
    {
        using var chain = new X509Chain();
        var policy = chain.ChainPolicy;
        policy.RevocationMode = X509RevocationMode.NoCheck;
        policy.DisableCertificateDownloads = true;
        policy.ApplicationPolicy.Add(ServerAuthentication);
        policy.TrustMode = anchors.Count > 0 ? X509ChainTrustMode.CustomRootTrust : X509ChainTrustMode.System;
        policy.CustomTrustStore.AddRange(anchors);
        policy.ExtraStore.AddRange(anchors);
        // Leave out reissued copies of an anchor, which would take the anchor's place in the chain.
        policy.ExtraStore.AddRange(sent.Where(other => !anchors.Any(anchor => IsSameAuthority(anchor, other))).ToArray());
        if (chain.Build(certificate))
            return null;

        var errors = X509ChainStatusFlags.NoError;
        foreach (var element in chain.ChainElements)
        {
            var link = element.Certificate;
            errors = element.ChainElementStatus.Aggregate(errors, (all, each) => all | each.Status);
            if (!anchors.Any(anchor => anchor.RawDataMemory.Span.SequenceEqual(link.RawDataMemory.Span)))
                continue;
            // Check the dates here, because OpenSSL skips them for the last certificate of a partial chain.
            if (DateTime.UtcNow < link.NotBefore.ToUniversalTime() || DateTime.UtcNow > link.NotAfter.ToUniversalTime())
                errors |= X509ChainStatusFlags.NotTimeValid;
            return Describe(errors & ~UnknownIssuer);
        }

        return Describe(errors) ?? Describe(UnknownIssuer);
    }

    private static bool IsSameAuthority(X509Certificate2 one, X509Certificate2 other) =>
        string.Equals(one.Subject, other.Subject, StringComparison.Ordinal)
        && one.GetPublicKey().AsSpan().SequenceEqual(other.GetPublicKey());

    private static string? Describe(X509ChainStatusFlags errors) => errors switch
    {
        X509ChainStatusFlags.NoError => null,
        _ when (errors & UnknownIssuer) != X509ChainStatusFlags.NoError => "it was not issued by a trusted CA",
        X509ChainStatusFlags.NotTimeValid => "it or its CA has expired or is not yet valid by this machine's clock",
        X509ChainStatusFlags.NotValidForUsage => "it does not allow server authentication",
        X509ChainStatusFlags.NotSignatureValid => "its signature is invalid",
        _ => errors.ToString(),
    };
}
