using System.Collections;
using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

public sealed class HoconLayersTests
{
    private const string GossipInterval = "akka.cluster.gossip-interval";
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "hocon");

    [Fact]
    public void The_precedence_is_command_line_then_environment_then_profile_then_base()
    {
        var demo = new NodeOptions { Profile = "demo" };
        Assert.Equal("200ms", Load(demo).GetString(GossipInterval));
        Hashtable environment = new() { ["ACTORDIST__AKKA__CLUSTER__GOSSIP_INTERVAL"] = "777ms" };
        Assert.Equal("777ms", Load(demo, environment).GetString(GossipInterval));
        Assert.Equal("5ms", Load(demo with { Overrides = [GossipInterval + "=5ms"] }, environment).GetString(GossipInterval));
    }

    [Theory]
    [InlineData("5s")]
    [InlineData("30s", "openstack.cloud=shop")]
    [InlineData("5s", "openstack.cloud=shop", "timeout=5s")]
    public void Should_give_OpenStack_its_own_defaults(string timeout, params string[] settings)
    {
        var options = new NodeOptions { Overrides = [.. settings.Select(setting => $"actordist.autoscale.cloud.{setting}")] };
        Assert.Equal(timeout, Load(options).GetString("actordist.autoscale.cloud.timeout"));
    }

    [Fact]
    public void Each_option_sets_its_hocon_setting()
    {
        var config = Load(new NodeOptions { Name = "n3", Port = 4055, Http = 0, Http2 = 9083, Pbm = 9112, Data = "C:\\n\"3", Host = "127.0.0.1", Replicas = 5, ClockSkew = "-5s" });
        Assert.Equal("n3", config.GetString("actordist.node.name"));
        Assert.Equal(4055, config.GetInt("akka.remote.dot-netty.tcp.port"));
        Assert.Equal(0, config.GetInt("actordist.http.port"));
        Assert.Equal(9083, config.GetInt("actordist.http.http2-port"));
        Assert.Equal(9112, config.GetInt("petabridge.cmd.port"));
        Assert.Equal(5, config.GetInt("actordist.node.replicas"));
        Assert.Equal("-5s", config.GetString("actordist.clock.skew"));
        Assert.Equal("C:\\n\"3", config.GetString("actordist.node.data"));
    }

    [Fact]
    public void The_token_variable_applies_to_both_http_and_pbm()
    {
        var config = Load(new NodeOptions(), new Hashtable { ["ACTORDIST_TOKEN"] = "s3cret" });
        Assert.Equal("s3cret", config.GetString("actordist.http.token"));
        Assert.Equal("s3cret", config.GetString("petabridge.cmd.token"));
    }

    [Fact]
    public void A_node_with_a_token_file_ignores_the_token_variable()
    {
        var options = new NodeOptions { Overrides = ["actordist.token-file=tokens"] };

        var config = Load(options, new Hashtable { ["ACTORDIST_TOKEN"] = "retired" });

        Assert.Empty(config.GetString("actordist.http.token"));
        Assert.Empty(config.GetString("petabridge.cmd.token"));
    }

    [Theory]
    [InlineData("akka.clustre.gossip-interval=5ms", "akka.clustre.gossip-interval")]
    [InlineData("actordist.request.shards=5", "actordist.request.shards")]
    [InlineData("nonsense", "nonsense")]
    [InlineData("actordist.http.port=${HOME}", "substitution")]
    [InlineData("actordist.http.port={ a = 1 }", "actordist.http.port.a")]
    public void An_unknown_or_malformed_setting_is_rejected_by_name(string setting, string named) =>
        Assert.Contains(
            named,
            Assert.Throws<SettingException>(() => Load(new NodeOptions { Overrides = [setting] })).Message,
            StringComparison.Ordinal);

    [Fact]
    public void An_unknown_ACTORDIST_variable_is_rejected() =>
        Assert.Contains("ACTORDIST__NO__SUCH", Assert.Throws<SettingException>(
            () => Load(new NodeOptions(), new Hashtable { ["ACTORDIST__NO__SUCH"] = "1" })).Message, StringComparison.Ordinal);

    [Fact]
    public void An_unknown_profile_is_rejected_with_the_list_of_profiles() =>
        Assert.Contains("demo, production, lab", Assert.Throws<SettingException>(
            () => Load(new NodeOptions { Profile = "fast" })).Message, StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(ProfileNames))]
    public void Every_shipped_profile_has_only_known_settings(string profile) =>
        Assert.NotEmpty(Load(new NodeOptions { Profile = profile }).GetString("akka.cluster.down-removal-margin"));

    public static TheoryData<string> ProfileNames => [.. HoconLayers.Profiles];

    private static Akka.Configuration.Config Load(NodeOptions options, IDictionary? environment = null) =>
        HoconLayers.Load(Folder, options, environment ?? new Hashtable());
}
