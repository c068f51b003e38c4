using ActorDist.Cluster.Tls;

namespace ActorDist.Cluster.Tests.Tls;

/// <summary>A temporary certificate authority (CA), and the files of the certificates that it issues.</summary>
internal sealed class TestCertificates : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public TestCertificates(string name = "test authority")
    {
        Authority = ClusterAuthority.Create(name, DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        AuthorityFile = Write("authority.pem", Authority.CertificatePem);
    }

    public ClusterAuthority Authority { get; }

    public string AuthorityFile { get; }

    /// <summary>Issues a certificate and writes its files, replacing any of the same name.</summary>
    public CertificateFiles Issue(string name, params string[] hosts)
    {
        var (certificate, key) = Authority.Issue(name, hosts.Length > 0 ? hosts : ["127.0.0.1"], DateTimeOffset.UtcNow, TimeSpan.FromHours(1));
        return new CertificateFiles(Write($"{name}.pem", certificate), Write($"{name}.key", key), "", AuthorityFile);
    }

    public string Write(string name, string text)
    {
        var path = Path.Combine(_folder.Path, name);
        File.WriteAllText(path, text);
        return path;
    }

    public void Dispose()
    {
        Authority.Dispose();
        _folder.Dispose();
    }
}
