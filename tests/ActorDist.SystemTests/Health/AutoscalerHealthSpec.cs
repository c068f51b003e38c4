using System.Text.RegularExpressions;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>The doctor and the metrics report each way in which the autoscaler stops, and its recovery.</summary>
[FullTier]
public sealed class AutoscalerHealthSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_missing_cloud_matters_once_a_group_requires_servers()
    {
        await using var cluster = new RealCluster(RealCluster.Of(1));
        await cluster.ResetAsync(Cancel);
        await SaysAsync(cluster, "v1/doctor", "No group is failing");

        await PbmAsync(cluster, "autoscale create -t acme -n web --min 2");

        await SaysAsync(cluster, "v1/doctor", "\"check\":\"cloud\",\"status\":\"warning\"");
        await MeasuresAsync(cluster, ("cloud_configured", 0), ("servers_desired", 2), ("servers_active", 0), ("shards_hosted", 50));
    }

    [Fact]
    public async Task A_quota_and_a_dead_cloud_are_reported_until_they_end()
    {
        const string Launch = """{"type":"launch_server","args":{"server":{"flavorRef":"1"}}}""";
        await using var cluster = new RealCluster(RealCluster.Of(2) with { Cloud = CloudSpec.Of(freePort: true, "0") });
        await cluster.ResetAsync(Cancel);
        await PbmAsync(cluster, "cloud fault -k quota --limit 0");
        await PbmAsync(cluster, "autoscale create -t acme -n web --min 2");
        await PbmAsync(cluster, $"autoscale set-launch -g web --launch {Launch}");
        Assert.Equal(Launch, (await PbmAsync(cluster, "autoscale launch -g web")).Trim());
        await SaysAsync(cluster, "v1/doctor", "1 of 1 groups cannot reach the desired size. acme/web: [^\"]*[Qq]uota");
        await MeasuresAsync(cluster, ("cloud_configured", 1), ("groups_failing", 1));
        await PbmAsync(cluster, "cloud heal");

        await cluster.Home.Cloud!.KillAsync(Cancel);
        await PbmAsync(cluster, "autoscale converge -g web");
        await SaysAsync(cluster, "v1/health", "\"status\":\"warning\".* calls fail");
        await SaysAsync(cluster, "metrics", """actordist_cloud_calls_total\{[^}]*"failed"[^}]*\} [1-9]""");

        await cluster.Home.Cloud.StartAsync(Cancel);
        await SaysAsync(cluster, "v1/doctor", "^(?!.*cloud-calls).*No group is failing. 2 of 2");
        await MeasuresAsync(cluster, ("groups_failing", 0), ("servers_active", 2));
    }

    private static Task<string> PbmAsync(RealCluster cluster, string line) => cluster.PbmAsync(cluster.Nodes[0], line.Split(' '));

    private static async Task MeasuresAsync(RealCluster cluster, params (string Name, int Value)[] metrics)
    {
        foreach (var (name, value) in metrics)
            await SaysAsync(cluster, "metrics", $@"\nactordist_{name}(\{{.*\}})? {value}\s");
    }

    /// <summary>Asks the nodes in turn, until one of them says so.</summary>
    private static async Task SaysAsync(RealCluster cluster, string route, string pattern)
    {
        using var http = new KeyedDoor(cluster.Nodes);
        var (body, expected) = ("", new Regex(pattern, RegexOptions.None, RealCluster.Deadline));
        await Eventually.HoldsAsync(
            async () => expected.IsMatch(body = (await http.SendAsync("GET", route)).Body), () => $"{pattern} in {body}");
    }
}
