using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;

namespace ActorDist.Cluster.Tls;

/// <summary>
/// A node's certificate and chain, reloaded within seconds when its files change. If a file is incomplete or invalid, the previous
/// certificate stays in use and <see cref="Fault"/> gives the reason.
/// </summary>
internal sealed class NodeCertificate
{
    private readonly WatchedFiles<State> _state;

    private NodeCertificate(CertificateFiles files, TimeProvider time)
    {
        string[] paths = [files.Certificate, files.Key.Length > 0 ? files.Key : files.Certificate, .. files.Authority.Length > 0 ? (string[])[files.Authority] : []];
        State? last = null;
        _state = new WatchedFiles<State>(
            paths, content => last = Load(files, content, last), e => IsUnreadable(e) ? Sentence(files, e) : null, time);
    }

    /// <summary>The certificate and chain to present as a server or client.</summary>
    public SslStreamCertificateContext Context => Current.Context;

    /// <summary>The certificate itself.</summary>
    public X509Certificate2 Certificate => Current.Context.TargetCertificate;

    /// <summary>
    /// The cluster's trust anchors: the CAs in the CA file, or else the certificate itself if it is self-signed. If empty, no peer is
    /// trusted.
    /// </summary>
    public X509Certificate2Collection Authority => Current.Authority;

    /// <summary>The error from the last reload, or null. The previous certificate stays in use after an error.</summary>
    public string? Fault => _state.Fault;

    /// <summary>Whether <see cref="Authority"/> issued this certificate. A separate HTTP certificate may come from a public CA.</summary>
    internal bool IsFromAuthority => Current.IsTrusted;

    private State Current => _state.Value;

    /// <summary>Reads the files.</summary>
    /// <exception cref="ConfigurationException">They cannot be used; the message says why in one sentence.</exception>
    public static NodeCertificate Open(CertificateFiles files, TimeProvider time)
    {
        try
        {
            return new NodeCertificate(files, time);
        }
        catch (Exception e) when (IsUnreadable(e))
        {
            throw new ConfigurationException(Sentence(files, e), e);
        }
    }

    private static State Load(CertificateFiles files, byte[][] content, State? previous)
    {
        var (own, others) = CertificateReader.Read(files, content[0], content[1]);
        if (files.Authority.Length == 0)
            return WithoutAuthority(own, others);

        var anchors = Anchors(CertificateReader.ReadAll(content[2]));
        if (anchors.Count == 0)
            throw new CryptographicException($"{files.Authority} has no root or intermediate CA certificate");
        var refusal = TrustAnchors.Refusal(anchors, own, others);
        // A separate HTTP certificate may never have come from the cluster CA, so only a loss of trust is an error.
        if (refusal is not null && previous is { IsTrusted: true })
            throw new CryptographicException($"{refusal} (checked against {files.Authority})");
        return new State(SslStreamCertificateContext.Create(own, others, offline: true), anchors, IsTrusted: refusal is null);
    }

    /// <summary>The root at the end of the chain is no anchor, because it may be a public CA that certifies anyone.</summary>
    private static State WithoutAuthority(X509Certificate2 own, X509Certificate2Collection? chain)
    {
        var context = SslStreamCertificateContext.Create(own, chain, offline: true);
        return IsRoot(own) ? new State(context, Collection([own]), IsTrusted: true) : new State(context, Collection([]));
    }

    /// <summary>The lowest CA of each chain in a file. Trusting its issuer too would admit the certificates of sibling CAs.</summary>
    private static X509Certificate2Collection Anchors(X509Certificate2Collection file)
    {
        var all = file.Where(each => IsRoot(each) || IsAuthority(each)).ToList();
        var issuers = all.Where(each => !IsRoot(each)).Select(each => each.Issuer).ToHashSet(StringComparer.Ordinal);
        return Collection([.. all.Where(each => !issuers.Contains(each.Subject))]);
    }

    private static bool IsAuthority(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509BasicConstraintsExtension>().Any(constraints => constraints.CertificateAuthority);

    private static X509Certificate2Collection Collection(X509Certificate2[] certificates) => new(certificates);

    private static bool IsRoot(X509Certificate2 certificate) =>
        certificate.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData);

    private static bool IsUnreadable(Exception e) => e is CryptographicException or IOException or UnauthorizedAccessException;

    private static string Sentence(CertificateFiles files, Exception e) =>
        $"The certificate {files.Certificate}{(files.Key.Length > 0 ? $" with the key {files.Key}" : "")} cannot be used: {e.Message.TrimEnd('.')}.";

    private sealed record State(SslStreamCertificateContext Context, X509Certificate2Collection Authority, bool IsTrusted = false);
}
