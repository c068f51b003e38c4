using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests;

public sealed class HostDiskWarningsTests
{
    private const string NearlyFull = "n1: The disk is nearly full, with 8346 of 258019 MiB free. Free some space or enlarge the volume.";

    [Theory]
    [InlineData(NearlyFull, true, "ok")]
    [InlineData(NearlyFull, false, "warning")]
    [InlineData("n1: The disk is slow: a write took 1000 ms. Check its other load.", false, "ok")]
    [InlineData("n1: The disk is slow: a write took 999 ms. Check its other load.", false, "warning")]
    [InlineData("n1: The disk accepts no writes.", true, "warning")]
    public void Only_a_warning_past_its_documented_limit_is_removed(string cause, bool isNearlyFull, string status)
    {
        var health = new JsonObject { ["status"] = "warning", ["causes"] = new JsonArray(cause) };

        HostDiskWarnings.Remove(health, isNearlyFull);

        Assert.Equal(status, (string?)health["status"]);
    }

    [Fact]
    public void Another_cause_keeps_the_warning()
    {
        var health = new JsonObject { ["status"] = "warning", ["causes"] = new JsonArray(NearlyFull, "Not in the cluster: n2.") };

        HostDiskWarnings.Remove(health, isNearlyFull: true);

        Assert.Equal("""{"status":"warning","causes":["Not in the cluster: n2."]}""", health.ToJsonString());
    }
}
