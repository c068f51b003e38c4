using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class CloudChoiceTests
{
    private static readonly ClusterSpec Usual = ClusterSpec.Of(1, "demo", freePorts: false, []) with { Cloud = CloudSpec.Of(false) };

    [Theory]
    [InlineData("openstack:shop", "OpenStack")]
    [InlineData("http://127.0.0.1:1/", "http://127.0.0.1:1/")]
    [InlineData("none", "none")]
    public void A_cluster_keeps_its_cloud_until_another_is_chosen(string choice, string description)
    {
        var restarted = CloudChoice.Apply(null, Usual, CloudChoice.Apply(choice, Usual, earlier: null));

        Assert.StartsWith(description, CloudChoice.Describe(restarted), StringComparison.Ordinal);
        Assert.True(CloudChoice.IsInEffect(choice, restarted));
        Assert.Equal(Usual, CloudChoice.Apply("simulated", Usual, restarted));
    }

    [Fact]
    public void The_OpenStack_setting_also_replaces_the_simulated_cloud() =>
        Assert.Null(CloudChoice.Apply(null, Usual with { Settings = ["actordist.autoscale.cloud.openstack.cloud = shop"] }, Usual).Cloud);

    [Fact]
    public void OpenStack_requires_a_name() => Assert.Throws<ClusterException>(() => CloudChoice.Apply("openstack:", Usual, earlier: null));
}
