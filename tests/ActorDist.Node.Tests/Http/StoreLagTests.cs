using ActorDist.Cluster.Registers;
using ActorDist.Node.Capabilities.Cluster;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>One of three replicas is missing. For the first few polls, the quorum store's view lags behind that of the registers.</summary>
public sealed class StoreLagTests
{
    [Theory]
    [InlineData(0, 0, 0, 1, null)]
    [InlineData(0, 0, 3, 4, null)]
    [InlineData(3, 2, 3, 4, null)]
    [InlineData(3, 2, 99, 16, null)]
    [InlineData(0, 0, 99, 16, "This node does not know the replica set of the quorum store yet.")]
    public async Task A_lagging_store_is_polled_a_limited_number_of_times(
        int replicas, int missing, int behindFor, int looks, string? fault)
    {
        var census = new LateCensus(new ReplicaCount("quorum store", replicas, new string[missing]), behindFor);

        Assert.Equal((fault, looks), (await StoreLag.FaultAsync(census), census.Looks));
    }

    private sealed class LateCensus(ReplicaCount atFirst, int behindFor) : IReplicaCensus
    {
        private static readonly ReplicaCount Registers = new("registers", 3, ["n3 does not answer"]);

        public int Looks { get; private set; }

        public IReadOnlyList<ReplicaCount> Count() => [Registers, Looks++ < behindFor ? atFirst : Registers with { Store = atFirst.Store }];
    }
}
