using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Core.Tests.Consensus;

public sealed class SlowReadTests
{
    /// <summary>With two replicas, the first request of a read already goes to all of them, so there is no replica left to add.</summary>
    [Theory]
    [InlineData(2, 11)]
    [InlineData(2, 150)]
    [InlineData(4, 150)]
    [InlineData(5, 150)]
    public void Read_Completes_IfTheRoundTripExceedsTheWideningDelay(int replicas, long latency)
    {
        var cluster = new TestCluster(replicas) { Latency = latency };
        cluster.Reply(1, RegisterCommand.Put("a"u8));
        Assert.Equal("a", cluster.Value(2));
    }
}
