using ActorDist.Cluster.Membership;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ClusterVersionTests
{
    private static readonly NodeDescription Finalized = new("n1", "akka://app", "", "", "", "disk", 1) { OldestWire = ClusterVersion.Newest };

    [Theory]
    [InlineData("shop", "shop", true)]
    [InlineData("", "shop", true)]
    [InlineData("shop", "", true)]
    [InlineData("shop", "staging", false)]
    [InlineData("", "staging", false)]
    public void A_disk_of_another_cluster_does_not_finalize_an_upgrade(string own, string other, bool adopts) =>
        Assert.Equal(adopts, ClusterVersion.MayAdopt(Finalized with { ClusterId = other }, own, [Finalized with { ClusterId = "shop" }]));

    [Fact]
    public void A_cluster_version_is_not_adopted_unless_every_member_supports_it() =>
        Assert.False(ClusterVersion.MayAdopt(Finalized, "", [Finalized, Finalized with { NewestWire = ClusterVersion.Newest - 1 }]));
}
