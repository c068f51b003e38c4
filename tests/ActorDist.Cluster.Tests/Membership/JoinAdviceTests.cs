using ActorDist.Management.Membership;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class JoinAdviceTests
{
    private const string Seeds = "akka.cluster.seed-nodes = [\"akka.tcp://shop@a:1\", \"akka.tcp://shop@b:2\"]\n";
    private const string Discovery = "akka.management.cluster.bootstrap.contact-point-discovery";

    [Theory]
    [InlineData(Seeds, "The seeds are akka.tcp://shop@a:1, akka.tcp://shop@b:2.")]
    [InlineData(Seeds + Discovery + ".required-contact-point-nr = 3", "The seeds are")]
    [InlineData(Discovery + " { required-contact-point-nr = 3, service-name = shop }", "discovered 3 contact points of the service 'shop'")]
    [InlineData(Discovery + ".service-name = \"<service-name>\"", "discovered 2 contact points (")]
    [InlineData("akka.management.cluster.bootstrap.new-cluster-enabled = off", "never forms one")]
    [InlineData("akka.cluster.seed-nodes = []", "neither seed nodes nor Cluster Bootstrap")]
    public void Join_advice_depends_on_the_seed_and_bootstrap_settings(string settings, string expected) =>
        Assert.Contains(expected, JoinAdvice.Of(ConfigurationFactory.ParseString(settings)).Reason, StringComparison.Ordinal);

    [Theory]
    [InlineData("on", true)]
    [InlineData("off", false)]
    public void Lost_replies_are_suggested_as_a_cause_only_with_passive_connections(string passive, bool isSuggested)
    {
        var config = ConfigurationFactory.ParseString(
            $"akka.cluster.seed-nodes = [\"akka.tcp://a@b:1\"]\nakka.remote.use-passive-connections = {passive}");

        Assert.Equal(isSuggested, JoinAdvice.Of(config).Remedy.Contains("use-passive-connections = off", StringComparison.Ordinal));
    }
}
