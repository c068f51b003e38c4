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

    [Theory]
    [InlineData(6, true)]
    [InlineData(8, false)]
    public void A_permit_that_cannot_be_deleted_expires_after_a_week(int ageInDays, bool isValid)
    {
        using var folder = new TemporaryDirectory();
        var permit = new BootstrapPermit(folder["permit"]);
        File.WriteAllText(permit.Path, BootstrapPermit.TextFor(["n1", "n2"], DateTimeOffset.UtcNow.AddDays(-ageInDays)));

        var obstacle = permit.Obstacle(["n1", "n2"]);

        Assert.Equal(isValid, obstacle is null);
        Assert.Equal(!isValid, obstacle?.Contains("expired permit", StringComparison.Ordinal) ?? false);
    }

    [Theory]
    [InlineData("Expires=2999-01-31", null)]
    [InlineData("expires=2001-01-31T12:00:00+02:00", "expired permit")]
    [InlineData("expires=01/02/2999", "is not a time")]
    public void An_edited_expiry_is_read_or_rejected(string line, string? expected)
    {
        using var folder = new TemporaryDirectory();
        var permit = new BootstrapPermit(folder["permit"]);
        File.WriteAllText(permit.Path, $"n1\n{line}\n");

        var obstacle = permit.Obstacle(["n1"]);

        if (expected is null)
            Assert.Null(obstacle);
        else
            Assert.Contains(expected, obstacle, StringComparison.Ordinal);
    }
}
