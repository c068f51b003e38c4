using ActorDist.Cluster.Registers.Bootstrap;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class BootstrapPermitTests
{
    [Theory]
    [InlineData("# n9\nn1\nn2\n")]
    [InlineData("\uFEFFN1 \r\n\r\nn2 # rack 2")]
    [InlineData("n1, n2")]
    public void A_permit_requires_its_nodes_and_works_once(string text)
    {
        using var folder = new TemporaryDirectory();
        var permit = new BootstrapPermit(folder["permit"]);
        File.WriteAllText(permit.Path, text);

        Assert.EndsWith("Missing: n2", permit.Obstacle(["n1", "n4", "n5"]), StringComparison.Ordinal);
        Assert.Null(permit.Obstacle(["n1", "n2"]));
        Assert.Null(permit.Consume());
        Assert.Contains("has not found its cluster", permit.Obstacle(["n1", "n2"]), StringComparison.Ordinal);
    }
}
