using System.Net;
using ActorDist.Cluster.Tls;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>Selects each listener's TLS certificate: its own if configured, or else the one in <c>actordist.tls</c>.</summary>
internal static class CertificateSettings
{
    private const string AkkaTls = "akka.remote.dot-netty.tcp.ssl.";
    private const string MutualTls = AkkaTls + "require-mutual-authentication";

    /// <summary>The TLS setup for peer connections, or null for plain TCP.</summary>
    /// <exception cref="SettingException">The certificate is missing or unusable.</exception>
    public static TlsSetup? OfPeers(Config config)
    {
        if (!config.Switch("akka.remote.dot-netty.tcp.enable-ssl") && Text(config, "actordist.tls.certificate").Length == 0)
        {
            return null;
        }

        if (config.Switch(AkkaTls + "certificate.use-thumbprint-over-file"))
        {
            throw new SettingException($"{AkkaTls}certificate.use-thumbprint-over-file is not supported: set actordist.tls.certificate, a file.");
        }

        var files = Text(config, AkkaTls + "certificate.path") is { Length: > 0 } path
            ? new CertificateFiles(path, "", Text(config, AkkaTls + "certificate.password"), Text(config, "actordist.tls.authority"))
            : Shared(config) ?? throw new SettingException(
                "akka.remote.dot-netty.tcp.enable-ssl = on needs a certificate: set actordist.tls.certificate and actordist.tls.certificate-key, PEM files.");
        var tls = new TlsSetup(Open(files))
        {
            ChecksNames = config.Switch(AkkaTls + "validate-certificate-hostname"),
            // Default to on, as Akka does. This configuration lacks Akka's defaults, so a missing switch would otherwise read as off.
            AsksClients = !config.HasPath(MutualTls) || config.Switch(MutualTls),
            TakesAnybody = config.Switch(AkkaTls + "suppress-validation"),
        };
        if (tls.Certificate.Authority.Count > 0 || tls.TakesAnybody)
            return tls;

        throw new SettingException(
            $"The certificate {files.Certificate} needs actordist.tls.authority, because nodes do not trust the system's CAs. "
            + "Set it to the PEM file of a CA that certifies only this cluster's nodes (actordist init makes one).");
    }

    /// <summary>The certificate for an HTTP or <c>pbm</c> listener, or null without TLS.</summary>
    /// <exception cref="SettingException">The certificate is unusable.</exception>
    public static NodeCertificate? OfListener(Config config, IPAddress address)
    {
        var certificate = Text(config, "actordist.http.certificate");
        var files = certificate.Length > 0
            ? new CertificateFiles(certificate, Text(config, "actordist.http.certificate-key"), "", Text(config, "actordist.tls.authority"))
            : IPAddress.IsLoopback(address) ? null : Shared(config);
        return files is null ? null : Open(files);
    }

    private static CertificateFiles? Shared(Config config) => Text(config, "actordist.tls.certificate") is { Length: > 0 } certificate
        ? new CertificateFiles(
            certificate, Text(config, "actordist.tls.certificate-key"), Text(config, "actordist.tls.certificate-password"), Text(config, "actordist.tls.authority"))
        : null;

    private static NodeCertificate Open(CertificateFiles files)
    {
        try
        {
            return NodeCertificate.Open(files, TimeProvider.System);
        }
        catch (ConfigurationException e)
        {
            throw new SettingException(e.Message);
        }
    }

    private static string Text(Config config, string setting) => config.GetString(setting) ?? "";
}
