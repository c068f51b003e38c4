using System.Text.Json.Nodes;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>Settings from an ordinary Akka.NET cluster: n1 is a front end, and the shards run on the two workers.</summary>
[FullTier]
public sealed class ConfiguredRolesSpec() : ClusterTest(WithWorkers())
{
    private const string Ignored = "does not apply as given";

    [Fact]
    public async Task Configured_roles_apply_at_the_first_start_and_after_a_restart()
    {
        await AssertRolesAsync();
        await Cluster.PbmAsync(Home.Node("n1"), "autoscale", "submit", "-i", "order-1", "-g", "acme/web", "-c", "2");
        await Eventually.HoldsAsync(
            async () => (int?)(await PbmAsync("autoscale", "state", "-g", "acme/web"))["active"] == 2, "the group has two servers");

        await Home.Node("n2").StopAsync(RealCluster.Deadline, Cancellation);
        await Cluster.ResetAsync(Cancellation);

        await AssertRolesAsync();
        Assert.Empty(Warnings("n2"));
        Assert.Collection(
            Warnings("n1").OrderBy(line => line.Contains("akka.loggers", StringComparison.Ordinal)),
            line => Assert.Matches(@"akka\.cluster\.roles .*: name-n2, actordist", line),
            line => Assert.Contains("akka.loggers", line, StringComparison.Ordinal));
    }

    private static ClusterSpec WithWorkers()
    {
        var spec = RealCluster.Of(3, Downing.Off, "akka.cluster.sharding.role=worker", "akka.cluster.role.worker.min-nr-of-members=1")
            .WithSettings("n1", "akka.cluster.roles=[\"front end\", name-n2, actordist]", "akka.loggers=[\"Missing.Logger, Missing\"]")
            .WithSettings("n2", "akka.cluster.roles=[worker, events]")
            .WithSettings("n3", "akka.cluster.roles=[worker]");
        return spec with { Cloud = CloudSpec.Of(freePort: true, buildTime: "0") };
    }

    private async Task AssertRolesAsync()
    {
        var members = (await PbmAsync("cluster", "show"))["members"]!.AsArray();
        var roles = members.Select(member => string.Join(',', member!["roles"]!.AsArray().GetValues<string>()));
        Assert.Equal(["events,name-n2,worker", "front end,name-n1", "name-n3,worker"], roles.Order(StringComparer.Ordinal));
    }

    private async Task<JsonNode> PbmAsync(params string[] words) =>
        JsonNode.Parse(await Cluster.PbmAsync(Home.Node("n1"), ["--json", .. words]))!;

    private IEnumerable<string> Warnings(string node) =>
        Home.Node(node).LogTail(10_000).Where(line => line.Contains(Ignored, StringComparison.Ordinal));
}
