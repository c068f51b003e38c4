using System.Collections;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Node.Configuration;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

public sealed class TakeoverSettingsTests
{
    [Theory]
    [InlineData("demo")]
    [InlineData("production")]
    [InlineData("lab")]
    public void A_minority_shuts_down_well_before_the_resolver_acts(string profile)
    {
        var config = Load(profile);
        var settings = TakeoverSettings.From(config);

        Assert.Equal(0, settings.Hello!.Port);
        Assert.True(settings.IsAccelerated);
        var stable = config.GetTimeSpan("akka.cluster.split-brain-resolver.stable-after");
        Assert.True(stable - settings.EarlyMinorityAfter >= settings.EarlyMinorityAfter, $"{stable} leaves too short a margin");
        // A removal margin would delay the failover after every proven crash.
        Assert.Equal(TimeSpan.FromMilliseconds(1), config.GetTimeSpan("akka.cluster.down-removal-margin"));
    }

    [Fact]
    public void Each_failover_mechanism_has_its_own_off_switch()
    {
        Assert.Null(TakeoverSettings.From(Load("demo", "actordist.takeover.evidence=off")).Hello);
        Assert.Null(TakeoverSettings.From(Load("demo", "actordist.takeover.early-minority.enabled=off")).EarlyMinorityAfter);
        Assert.False(TakeoverSettings.From(Load("demo", "actordist.takeover.hurry=off")).IsAccelerated);
    }

    [Theory]
    [InlineData("actordist.takeover.evidence=perhaps", "on or off")]
    [InlineData("actordist.takeover.hurry=always", "on or off")]
    [InlineData("actordist.takeover.hello-port=65536", "65535")]
    [InlineData("actordist.takeover.early-minority.after=6s", "stable-after (6 s)")]
    [InlineData("actordist.takeover.early-minority.after=0s", "above 0")]
    public void Should_refuse_a_value_naming_the_setting_and_the_limit(string setting, string limit)
    {
        var error = Assert.Throws<ConfigurationException>(() => TakeoverSettings.From(Load("demo", setting))).Message;

        Assert.Contains(setting[..setting.IndexOf('=', StringComparison.Ordinal)], error, StringComparison.Ordinal);
        Assert.Contains(limit, error, StringComparison.Ordinal);
    }

    private static Config Load(string profile, params string[] overrides) => HoconLayers.Load(
        Path.Combine(AppContext.BaseDirectory, "hocon"),
        new NodeOptions { Name = "n1", Data = "n1", Profile = profile, Overrides = overrides },
        new Hashtable());
}
