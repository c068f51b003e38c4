using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Client;

namespace ActorDist.Testbed.Processes;

/// <summary>
/// The certificate authority (CA) and token of the TLS clusters that this process starts. They are created on first use, and the CA's key
/// stays in memory. Keys are P-256, like those of <c>actordist init</c>. Nodes without TLS get the user's token, if there is one.
/// </summary>
internal static class LabCredentials
{
    /// <summary>Certificates are valid this long before and after now, which covers clock faults and the longest soak.</summary>
    private static readonly TimeSpan Validity = TimeSpan.FromDays(60);

    private static readonly Lazy<X509Certificate2> Authority = new(CreateAuthority);
    private static readonly Lazy<string> Token = new(() => RandomNumberGenerator.GetHexString(48, lowercase: true));

    /// <summary>ACTORDIST_TOKEN, or null. The nodes that this process starts inherit the variable, and then require that token.</summary>
    public static string? UserToken { get; } = Environment.GetEnvironmentVariable("ACTORDIST_TOKEN") is { Length: > 0 } set ? set : null;

    /// <summary>Writes a member's new certificate, its key, the CA's certificate and the token to a private subfolder.</summary>
    public static Files Write(string memberFolder, string name, string host)
    {
        var folder = Directory.CreateDirectory(Path.Combine(memberFolder, "tls")).FullName;
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(host));

        // The certificates of `actordist init` have this name too, and the guide's HAProxy verifies it.
        names.AddDnsName("localhost");
        request.CertificateExtensions.Add(names.Build());
        var authority = Authority.Value;
        using var certificate = request.Create(
            authority, new DateTimeOffset(authority.NotBefore), new DateTimeOffset(authority.NotAfter), RandomNumberGenerator.GetBytes(16));
        return new Files(
            Put("node.pem", certificate.ExportCertificatePem()),
            Put("node.key", key.ExportPkcs8PrivateKeyPem()),
            Put("authority.pem", authority.ExportCertificatePem()),
            Put("tokens", Token.Value));

        string Put(string file, string text)
        {
            var path = Path.Combine(folder, file);
            File.WriteAllText(path, text + "\n");
            return path;
        }
    }

    /// <summary>Client options that trust this CA in addition to the system's.</summary>
    public static SslClientAuthenticationOptions ClientOptions() => new() { RemoteCertificateValidationCallback = IsTrusted };

    /// <summary>Adds the token of the request's node, unless the request has one.</summary>
    public static HttpRequestMessage Authorize(HttpRequestMessage request)
    {
        if (TokenFor(request.RequestUri!) is { } token && !request.Headers.Contains("Authorization"))
            request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {token}");
        return request;
    }

    /// <summary>Adds the token to the options of a client, and the CA if its nodes use HTTPS.</summary>
    public static ClientOptions Secure(ClientOptions options) => options.Nodes is [{ Scheme: "https" }, ..]
        ? options with { Authority = new X509Certificate2Collection(Authority.Value), Token = Token.Value }
        : options with { Token = options.Token ?? UserToken };

    /// <summary>A client of one node, which trusts the CA and sends the token.</summary>
    public static HttpClient Client(Uri node, TimeSpan timeout)
    {
        var client = new HttpClient(new SocketsHttpHandler { SslOptions = ClientOptions() }) { BaseAddress = node, Timeout = timeout };
        if (TokenFor(node) is { } token)
            client.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", $"Bearer {token}");
        return client;
    }

    /// <summary>The error for a node's status 401.</summary>
    public static ClusterException Rejection(Uri node) =>
        new($"The node at {node} requires its token. Set ACTORDIST_TOKEN to it, and repeat the command.");

    private static string? TokenFor(Uri node)
    {
        if (node.Scheme is "https")
            return Token.IsValueCreated ? Token.Value : null;

        return TokenExposure.IsExposedAt(node) ? null : UserToken;
    }

    private static bool IsTrusted(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors != SslPolicyErrors.RemoteCertificateChainErrors || chain is null || certificate is not X509Certificate2 leaf)
            return errors == SslPolicyErrors.None;
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(Authority.Value);
        return chain.Build(leaf);
    }

    private static X509Certificate2 CreateAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=ActorDist lab CA", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        return request.CreateSelfSigned(DateTimeOffset.UtcNow - Validity, DateTimeOffset.UtcNow + Validity);
    }

    /// <summary>The paths of one member's files.</summary>
    internal sealed record Files(string Certificate, string Key, string Authority, string Tokens);
}
