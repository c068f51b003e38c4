using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace ActorDist.Cluster.Tls;

/// <summary>Reads certificates from PKCS #12 or PEM. PEM blocks may be in any order, with the key in the same or a separate file.</summary>
internal static class CertificateReader
{
    private const string PemMark = "-----BEGIN ";

    /// <summary>Returns the certificate that matches the key, and the other certificates in its file.</summary>
    /// <param name="files">Supplies the password.</param>
    /// <param name="certificate">The content of the certificate file.</param>
    /// <param name="key">The content of the key file.</param>
    /// <exception cref="CryptographicException">The content is invalid, or the key does not match.</exception>
    public static (X509Certificate2 Own, X509Certificate2Collection Others) Read(CertificateFiles files, byte[] certificate, byte[] key)
    {
        var text = Text(certificate);
        return text.Contains(PemMark, StringComparison.Ordinal)
            ? ReadPem(text, Text(key), files.Password)
            : ReadPkcs12(certificate, files.Password);
    }

    /// <summary>All certificates of a PEM file.</summary>
    /// <exception cref="CryptographicException">There is none.</exception>
    public static X509Certificate2Collection ReadAll(byte[] pem) => ReadAll(Text(pem));

    private static X509Certificate2Collection ReadAll(string pem)
    {
        var all = new X509Certificate2Collection();
        all.ImportFromPem(pem);
        return all.Count > 0 ? all : throw new CryptographicException("there is no certificate in PEM (-----BEGIN CERTIFICATE-----) in it");
    }

    /// <summary>Decodes a file's text, allowing for the byte order mark or UTF-16 that a Windows editor may have used.</summary>
    private static string Text(byte[] content)
    {
        using var reader = new StreamReader(new MemoryStream(content), Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }

    private static (X509Certificate2 Own, X509Certificate2Collection Others) ReadPem(string certificates, string key, string password)
    {
        var all = ReadAll(certificates);
        if (!key.Contains("PRIVATE KEY-----", StringComparison.Ordinal))
            throw new CryptographicException("there is no private key (-----BEGIN PRIVATE KEY-----) in it or beside it");
        foreach (var candidate in all)
        {
            if (WithKey(candidate, key, password) is { } own)
            {
                all.Remove(candidate);
                return (Usable(own), all);
            }
        }

        throw new CryptographicException("the private key belongs to none of its certificates");
    }

    private static X509Certificate2? WithKey(X509Certificate2 certificate, string key, string password)
    {
        try
        {
            var pem = certificate.ExportCertificatePem();
            return password.Length > 0 && key.Contains("ENCRYPTED PRIVATE KEY-----", StringComparison.Ordinal)
                ? X509Certificate2.CreateFromEncryptedPem(pem, key, password)
                : X509Certificate2.CreateFromPem(pem, key);
        }
        catch (ArgumentException)
        {
            // The key of another certificate.
            return null;
        }
        catch (CryptographicException) when (!key.Contains("ENCRYPTED", StringComparison.Ordinal))
        {
            // A key of another kind (RSA, EC) than the certificate's.
            return null;
        }
        catch (CryptographicException e)
        {
            throw new CryptographicException($"the private key is encrypted and its password is missing or wrong ({e.Message})", e);
        }
    }

    private static (X509Certificate2 Own, X509Certificate2Collection Others) ReadPkcs12(byte[] content, string password)
    {
        X509Certificate2Collection all;
        try
        {
            all = X509CertificateLoader.LoadPkcs12Collection(content, password);
        }
        catch (CryptographicException e)
        {
            throw new CryptographicException($"it is neither PEM nor PKCS #12 that the password opens ({e.Message})", e);
        }

        var own = all.FirstOrDefault(certificate => certificate.HasPrivateKey)
            ?? throw new CryptographicException("there is no private key in it");
        all.Remove(own);
        return (own, all);
    }

    /// <summary>Reimports the certificate through PKCS #12 on Windows, where TLS works only with keys imported that way.</summary>
    private static X509Certificate2 Usable(X509Certificate2 certificate) => OperatingSystem.IsWindows()
        ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null)
        : certificate;
}
