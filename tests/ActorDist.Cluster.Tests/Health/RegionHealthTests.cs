using ActorDist.Cluster.Health;
using Xunit;

namespace ActorDist.Cluster.Tests.Health;

public sealed class RegionHealthTests
{
    [Theory]
    [InlineData(true, 16, 16, 5000, "16 of 50 request shards are unallocated.")]
    [InlineData(false, null, null, 5000, "The coordinator of the request shards does not answer.")]
    [InlineData(true, 16, 16, 4999, null)]
    [InlineData(true, 16, 9, 5000, null)]
    [InlineData(true, 0, 0, 5000, null)]
    [InlineData(true, null, null, 5000, null)]
    public void Only_a_lack_of_progress_is_a_stall(bool hasCoordinator, int? before, int? after, long elapsed, string? message)
    {
        var region = new RegionHealth("request", 50, hasCoordinator, after, elapsed).After(new("request", 50, hasCoordinator, before, 0));

        Assert.Equal(message, region.IsStalled ? region.Finding(members: 2, minMembers: 1).Message : null);
    }
}
