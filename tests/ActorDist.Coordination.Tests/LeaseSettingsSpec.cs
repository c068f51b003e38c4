using Akka.Configuration;
using Akka.Coordination;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Coordination.Tests;

public sealed class LeaseSettingsSpec
{
    [Fact]
    public void Should_need_only_the_client_and_no_storage() => Assert.Equal("ActorDist.Client", Assert.Single(
        typeof(ActorDistLease).Assembly.GetReferencedAssemblies(), other => other.Name!.Split('.')[0] is "ActorDist" or "RocksDbSharp").Name);

    [Fact]
    public void Should_pass_options_through_HOCON_without_the_secret()
    {
        using var folder = new TemporaryDirectory();
        var lease = new ActorDistLeaseOption
        {
            Nodes = [new Uri("https://127.0.0.1:8081"), new Uri("https://[::1]:8082")],
            TokenFile = folder["my tökens #1"],
            HeartbeatTimeout = TimeSpan.FromSeconds(5),
        };
        File.WriteAllText(lease.TokenFile, "\uFEFF# comment\r\n\r\n s3cret \r\nolder\r\n");

        var config = new AkkaConfigurationBuilder(new ServiceCollection(), "app").WithActorDistLease(lease).Configuration.Value;

        var section = config.GetConfig(lease.ConfigPath).WithFallback(LeaseProvider.DefaultConfig().GetConfig("akka.coordination.lease"));
        Assert.Equal(lease.Nodes, HttpLockNode.OptionsOf(section).Nodes);
        Assert.Equal("s3cret", HttpLockNode.OptionsOf(section).Token);
        Assert.Equal(TimeSpan.FromMilliseconds(500), TimeoutSettings.Create(section).HeartbeatInterval);
        Assert.DoesNotContain("s3cret", config.ToString(includeFallback: true), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "nodes = [\"localhost:8081\"]", "'localhost:8081', which is not a URL")]
    [InlineData(false, "nodes = \"http://127.0.0.1:8081, oops\"", "oops', which is not a URL")]
    [InlineData(false, "heartbeat-timeout = 25h", "from 500ms to 24h")]
    [InlineData(false, "token-file = no-such-file", "no-such-file")]
    [InlineData(true, "heartbeat-timeout = 60s", "requires AddActorDist")]
    public async Task Should_name_a_mistake_at_start(bool isEmbedded, string setting, string expected)
    {
        LeaseOption lease = isEmbedded ? new EmbeddedLeaseOption() : new ActorDistLeaseOption();
        var hocon = ConfigurationFactory.ParseString($"{lease.ConfigPath}.{setting}\nakka {{ loglevel = OFF, stdout-loglevel = OFF }}");
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddAkka("app", akka => akka.WithActorDistLease(lease).AddHocon(hocon, HoconAddMode.Prepend));
        using var host = builder.Build();

        var error = await Assert.ThrowsAnyAsync<Exception>(() => host.StartAsync());

        Assert.Contains(expected, error.GetBaseException().Message, StringComparison.Ordinal);
    }
}
