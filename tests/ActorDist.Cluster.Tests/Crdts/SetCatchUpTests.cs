using ActorDist.Cluster.Crdts;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

public sealed class SetCatchUpTests
{
    [Fact]
    public void Only_the_parts_that_differ_are_fetched() => Assert.Equal([1, 3], SetCatchUp.Differing([7, 0, 0, 9], [7, 5, 0, 8]));

    [Fact]
    public void All_parts_are_fetched_from_a_peer_without_digests() => Assert.Equal([0, 1, 2], SetCatchUp.Differing([7, 0, 9], []));
}
