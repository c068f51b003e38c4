using System.Collections;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Node.Commands;
using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>Code written against 786902d compiles and takes effect.</summary>
public sealed class FirstReleaseSpec
{
    [Fact]
    public void Node_settings_can_be_built_from_their_original_properties()
    {
        using var key = ECDsa.Create();
        using var certificate = new CertificateRequest("CN=n1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        var settings = new NodeSettings
        {
            Remote = new IPEndPoint(IPAddress.Loopback, 5001),
            Seeds = ["127.0.0.1:5002"],
            Config = HoconLayers.Load(Path.Combine(AppContext.BaseDirectory, "hocon"), new NodeOptions(), new Hashtable()),
            Name = "n1",
            Data = "data",
            Http = new IPEndPoint(IPAddress.Loopback, 0),
            Http2 = new IPEndPoint(IPAddress.Loopback, 0),
            HttpCertificate = certificate,
            HttpToken = "secret",
            Pbm = new CommandDoorOptions(),
        };

        Assert.Equal(5001, settings.Peers.Listen.Port);
        Assert.Equal(5002, Assert.Single(settings.Peers.Seeds).Port);
        Assert.Equal(certificate.Thumbprint, settings.HttpTls?.Certificate.Thumbprint);
        Assert.False(settings.HttpTokens.IsEmpty);
    }
}
