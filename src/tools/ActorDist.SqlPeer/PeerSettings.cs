using System.Security.Cryptography.X509Certificates;

namespace ActorDist.SqlPeer;

/// <summary>One node's settings. The benchmark passes them as environment variables, because they include secrets.</summary>
internal sealed class PeerSettings(IConfiguration configuration)
{
    public int HttpPort { get; } = int.Parse(Required(configuration, "HTTP_PORT"));

    public int RemotePort { get; } = int.Parse(Required(configuration, "REMOTE_PORT"));

    public int SeedPort { get; } = int.Parse(Required(configuration, "SEED_PORT"));

    public string ConnectionString { get; } = Required(configuration, "DATABASE");

    public string Token { get; } = File.ReadAllText(Required(configuration, "TOKEN_FILE")).Trim();

    public X509Certificate2 Certificate { get; } =
        X509Certificate2.CreateFromPemFile(Required(configuration, "CERTIFICATE_FILE"), Required(configuration, "KEY_FILE"));

    public X509Certificate2 Authority { get; } = X509CertificateLoader.LoadCertificateFromFile(Required(configuration, "CA_FILE"));

    private static string Required(IConfiguration configuration, string name) => configuration[$"PEER_{name}"]
        ?? throw new InvalidOperationException($"PEER_{name} is not set. Start this program through: bench.sh scaling");
}
