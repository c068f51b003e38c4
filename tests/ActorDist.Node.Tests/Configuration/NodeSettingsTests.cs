using System.Collections;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

public sealed class NodeSettingsTests
{
    private static readonly NodeOptions Valid = new() { Name = "n1", Data = "n1" };

    [Fact]
    public void A_node_without_seeds_is_its_own_seed()
    {
        Assert.Equal(["127.0.0.1:4053"], Read(Valid).SeedHosts());
        Assert.Equal(["127.0.0.1:4054"], Read(Valid with { Seeds = ["127.0.0.1:4054"] }).SeedHosts());
    }

    [Theory]
    [InlineData("actordist.node.name=N1", "actordist.node.name")]
    [InlineData("actordist.node.data=\"\"", "--data")]
    [InlineData("actordist.discovery=carrier pigeon", "dns:NAME")]
    [InlineData("actordist.discovery=\"dns:two names\"", "dns:NAME")]
    [InlineData("actordist.discovery=\"dns:nodes.example\"", "hello-port")]
    [InlineData("actordist.discovery=\"kubernetes:actordist\"", "KUBERNETES_SERVICE_HOST")]
    [InlineData("actordist.http.port=65536", "65535")]
    [InlineData("actordist.http.port=web", "actordist.http.port")]
    [InlineData("actordist.http.http2-port=-1", "actordist.http.http2-port")]
    [InlineData("akka.remote.dot-netty.tcp.port=0", "from 1")]
    [InlineData("actordist.http.host=example.org", "actordist.http.host")]
    [InlineData("actordist.http.host=0.0.0.0", "token")]
    [InlineData("actordist.http.public-url=scaling.example", "public-url")]
    [InlineData("actordist.http.public-url=\"https://scaling.example/web\"", "without a path")]
    [InlineData("petabridge.cmd.host=0.0.0.0", "token")]
    [InlineData("akka.remote.dot-netty.tcp.hostname=10.0.0.1", "TLS")]
    public void Should_refuse_a_value_naming_the_setting_or_the_limit(string setting, string named) =>
        Assert.Contains(
            named,
            Assert.Throws<SettingException>(() => Read(Valid with { Overrides = [setting] })).Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("actordist.discovery=\"dns:Nodes.example\"")]
    [InlineData("actordist.discovery=dns nodes.example")]
    public void Dns_discovery_is_configured_from_its_setting(string setting)
    {
        var peers = Read(Valid with { Overrides = [setting, "actordist.takeover.hello-port=4054"], Seeds = ["127.0.0.1:4053"] }).Peers;
        Assert.Equal(("dns:nodes.example", 4054, 3), (peers.Search!.List.ToString(), peers.Search.HelloPort, peers.Search.Enough));
        Assert.False(peers.IsFirstSeed);
    }

    [Fact]
    public void The_stage_profile_requires_a_loopback_address()
    {
        var (certificate, key) = PemFiles.Write();
        string[] elsewhere =
        [
            "actordist.http.host=0.0.0.0", "actordist.http.token=s3cret", $"actordist.http.certificate=\"{certificate}\"",
            $"actordist.http.certificate-key=\"{key}\"",
        ];
        Assert.False(Read(Valid with { Overrides = elsewhere }).Stage.Enabled);
        Assert.True(Read(Valid with { Profile = "stage" }).Stage.Enabled);
        Assert.Contains(
            "on loopback; 0.0.0.0:8081 is not",
            Assert.Throws<SettingException>(() => Read(Valid with { Profile = "stage", Overrides = elsewhere })).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_public_http_address_requires_a_token_and_a_certificate()
    {
        string[] elsewhere = ["actordist.http.host=0.0.0.0", "actordist.http.token=s3cret"];
        Assert.Contains(
            "actordist.http.certificate",
            Assert.Throws<SettingException>(() => Read(Valid with { Overrides = elsewhere })).Message,
            StringComparison.Ordinal);

        var (certificate, key) = PemFiles.Write();
        var settings = Read(Valid with
        {
            Overrides = [.. elsewhere, $"actordist.http.certificate=\"{certificate}\"", $"actordist.http.certificate-key=\"{key}\""],
        });
        Assert.Equal(IPAddress.Any, settings.Http.Address);
        Assert.True(settings.HttpTls!.Certificate.HasPrivateKey);
        Assert.Contains(
            "PEM",
            Assert.Throws<SettingException>(() => Read(Valid with { Overrides = [$"actordist.http.certificate=\"{key}\""] })).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Http2_listens_on_the_same_host_as_http()
    {
        var settings = Read(Valid with { Http2 = 9090, Overrides = ["actordist.http.host=\"::1\""] });
        Assert.Equal(new IPEndPoint(IPAddress.IPv6Loopback, 9090), settings.Http2);
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("127.0.0.1")]
    [InlineData("::1:4053")]
    [InlineData("10.0.0.256:4053")]
    [InlineData("akka.tcp://other@127.0.0.1:4053")]
    public void Should_refuse_a_seed_without_address_or_port(string seed) =>
        Assert.Contains("--seed", Assert.Throws<SettingException>(() => Read(Valid with { Seeds = [seed] })).Message, StringComparison.Ordinal);

    [Fact]
    public void A_node_can_advertise_a_host_name_and_bind_to_another_address()
    {
        var (certificate, key) = PemFiles.Write();
        string[] tls = [$"actordist.tls.certificate=\"{certificate}\"", $"actordist.tls.certificate-key=\"{key}\""];
        var settings = Read(Valid with { Host = "Node1.Example", Bind = "0.0.0.0", Overrides = tls, Seeds = ["node1.example:4053", "node2.example:4053"] });
        Assert.Equal(new IPEndPoint(IPAddress.Any, 4053), settings.Peers.Listen);
        Assert.Equal("akka.ssl.tcp://actordist@node1.example:4053", settings.Peers.Self.ToString());
        Assert.True(settings.Peers.IsFirstSeed);
        Assert.Equal("akka.ssl.tcp://actordist@node2.example:4053", settings.Peers.Seeds[1].ToString());
        Assert.Equal("node1.example:8081", settings.Peers.Reachable("0.0.0.0:8081"));
        Assert.Equal("127.0.0.1:8081", settings.Peers.Reachable("127.0.0.1:8081"));
        Assert.Equal("0.0.0.0", settings.Config.GetString("akka.remote.dot-netty.tcp.hostname"));

        Assert.Contains("--bind", Refusal(Valid with { Host = "0.0.0.0", Overrides = tls }), StringComparison.Ordinal);
        Assert.Contains("node_1", Refusal(Valid with { Host = "node_1!" }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_certificate_from_a_CA_requires_the_authority_setting(bool fileHasRoot)
    {
        using var folder = new TemporaryDirectory();
        using var authority = ClusterAuthority.Create("public CA", DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        var issued = authority.Issue("n1", ["node1.example"], DateTimeOffset.UtcNow, TimeSpan.FromHours(1));
        using var leaf = X509Certificate2.CreateFromPem(issued.Certificate);
        var root = fileHasRoot ? authority.CertificatePem : "";
        File.WriteAllText(folder["node.pem"], $"{leaf.ExportCertificatePem()}\n{root}\n{issued.Key}");
        File.WriteAllText(folder["authority.pem"], authority.CertificatePem);
        var certificate = $"actordist.tls.certificate={HoconLayers.Quote(folder["node.pem"])}";
        var trust = $"actordist.tls.authority={HoconLayers.Quote(folder["authority.pem"])}";

        Assert.Contains("needs actordist.tls.authority", Refusal(Valid with { Overrides = [certificate] }), StringComparison.Ordinal);
        Assert.Single(Read(Valid with { Overrides = [certificate, trust] }).Peers.Tls!.Certificate.Authority);
    }

    [Fact]
    public void Tls_between_nodes_requires_a_certificate() => Assert.Contains(
        "actordist.tls.certificate",
        Refusal(Valid with { Overrides = ["akka.remote.dot-netty.tcp.enable-ssl=true"] }),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("localhost:4054", "127.0.0.1:4054")]
    [InlineData("akka.tcp://actordist@127.0.0.1:4054", "127.0.0.1:4054")]
    [InlineData(" Node2.example:4054 ", "node2.example:4054")]
    [InlineData("[::1]:4054", "[::1]:4054")]
    public void A_seed_is_accepted_in_its_common_spellings(string seed, string known)
    {
        Assert.Equal([known], Read(Valid with { Seeds = [seed] }).SeedHosts());
        Assert.Equal([known], Read(Valid with { Overrides = [$"akka.cluster.seed-nodes=[\"{seed}\"]"] }).SeedHosts());
    }

    [Theory]
    [InlineData("--http")]
    [InlineData("--http2")]
    public void A_port_in_use_is_rejected_with_the_name_of_its_option(string option)
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;
        var free = Valid with { Http = 0, Http2 = 0, Pbm = 0, Port = TestPorts.Next() };
        var settings = Read(option.EndsWith('2') ? free with { Http2 = port } : free with { Http = port });
        var refused = Assert.Throws<SettingException>(settings.CheckPorts);
        Assert.Contains($"{port} ({option})", refused.Message, StringComparison.Ordinal);
    }

    private static string Refusal(NodeOptions options) => Assert.Throws<SettingException>(() => Read(options)).Message;

    [Theory]
    [InlineData("actordist.requests.single-record=off")]
    [InlineData("actordist.requests.single-record=on")]
    public void A_node_accepts_the_setting_that_an_earlier_init_wrote(string setting) =>
        Assert.Equal(Valid.Name, Read(Valid with { Overrides = [setting] }).Name);

    private static NodeSettings Read(NodeOptions options) => NodeSettings.From(
        HoconLayers.Load(Path.Combine(AppContext.BaseDirectory, "hocon"), options, new Hashtable()), options.Seeds);
}
