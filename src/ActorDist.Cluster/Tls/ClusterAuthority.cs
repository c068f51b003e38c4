using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Cluster.Tls;

/// <summary>A minimal certificate authority (CA) for a cluster. Any process with a certificate from it can join.</summary>
internal sealed class ClusterAuthority : IDisposable
{
    private static readonly TimeSpan ClockSlack = TimeSpan.FromHours(1);

    private readonly X509Certificate2 _root;

    private ClusterAuthority(X509Certificate2 root) => _root = root;

    /// <summary>The CA certificate in PEM. Every node needs it, and it is not secret.</summary>
    public string CertificatePem => _root.ExportCertificatePem();

    /// <summary>The CA's private key in PEM. Keep it secret, because it can issue member certificates. Nodes do not need it.</summary>
    public string KeyPem
    {
        get
        {
            using var key = _root.GetECDsaPrivateKey()!;
            return key.ExportPkcs8PrivateKeyPem();
        }
    }

    /// <summary>Creates a CA with the given common name and validity period.</summary>
    public static ClusterAuthority Create(string name, DateTimeOffset now, TimeSpan validity)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(name, key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: true, hasPathLengthConstraint: false, 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return new ClusterAuthority(request.CreateSelfSigned(now - ClockSlack, now + validity));
    }

    /// <summary>Loads an existing CA from PEM.</summary>
    /// <exception cref="CryptographicException">The key does not match the certificate.</exception>
    public static ClusterAuthority Read(string certificatePem, string keyPem)
    {
        try
        {
            return new ClusterAuthority(X509Certificate2.CreateFromPem(certificatePem, keyPem));
        }
        catch (ArgumentException e)
        {
            throw new CryptographicException("the CA key belongs to another certificate", e);
        }
    }

    /// <summary>Issues a node certificate.</summary>
    /// <param name="name">The node's name.</param>
    /// <param name="hosts">Its DNS names and IP addresses.</param>
    /// <param name="now">The current time.</param>
    /// <param name="validity">The lifetime, capped at the CA's expiry.</param>
    /// <returns>The certificate followed by the CA certificate, and the private key, both in PEM.</returns>
    public (string Certificate, string Key) Issue(string name, IEnumerable<string> hosts, DateTimeOffset now, TimeSpan validity)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(name, key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: false, hasPathLengthConstraint: false, 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(
            [new Oid("1.3.6.1.5.5.7.3.1"), new Oid("1.3.6.1.5.5.7.3.2")], critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            _root, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts)
        {
            if (IPAddress.TryParse(host.Trim('[', ']'), out var address))
                names.AddIpAddress(address);
            else
                names.AddDnsName(host);
        }

        request.CertificateExtensions.Add(names.Build());
        var (first, last) = (new DateTimeOffset(_root.NotBefore), new DateTimeOffset(_root.NotAfter));
        if (last < now - ClockSlack)
            throw new CryptographicException($"the CA expired on {last:yyyy-MM-dd}");
        using var rsa = _root.GetRSAPrivateKey();
        using var ecdsa = _root.GetECDsaPrivateKey();
        using var certificate = request.Create(
            _root.SubjectName,
            rsa is null
                ? X509SignatureGenerator.CreateForECDsa(ecdsa!)
                : X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1),
            now - ClockSlack > first ? now - ClockSlack : first,
            now + validity < last ? now + validity : last,
            RandomNumberGenerator.GetBytes(16));
        return ($"{certificate.ExportCertificatePem()}\n{CertificatePem}\n", key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    /// <inheritdoc/>
    public void Dispose() => _root.Dispose();

    private static CertificateRequest Request(string name, ECDsa key)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(name);
        return new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
    }
}
