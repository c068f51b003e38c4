using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class QuorumPlacementSpec
{
    [Theory]
    [InlineData(true, true, 1, 1)]
    [InlineData(true, false, 0, 0)]
    [InlineData(false, false, 1, 0)]
    [InlineData(false, false, 0)]
    public void A_key_has_converged_if_all_primaries_agree(bool hasConverged, bool isWhole, params int[] siblings)
    {
        var placement = new QuorumPlacement(
            [new("n0", IsPrimary: true, IsUp: true), new("n1", IsPrimary: true, IsUp: true)],
            [.. siblings.Select((count, node) => new HoldingView($"n{node}", count, Digest: $"{count}"))]);

        Assert.Equal((hasConverged, isWhole), (placement.HasConverged, placement.IsWhole));
    }
}
