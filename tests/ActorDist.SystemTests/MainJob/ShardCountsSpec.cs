using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[FullTier]
public sealed class ShardCountsSpec() : ClusterTest(
    RealCluster.Of(3, Downing.OnCrash) with { Cloud = CloudSpec.Of(freePort: true), DashboardPort = FreePorts.Next() })
{
    [Fact]
    public async Task Status_top_and_the_dashboard_should_agree_before_and_after_a_kill()
    {
        await Home.Dashboard!.StartAsync(Cancellation);
        await AgreeAsync(16, 17, 17);
        var mistyped = await Script.RunAsync("scripts/cluster.sh", Home.Folder, "kill", "--owner", "order-1", "--no-wait");
        Assert.NotEqual(0, mistyped.ExitCode);
        Assert.Empty(Home.Nodes.Except(Home.Running));

        await Home.Nodes[0].Client.SubmitAsync(new("order-1", "web", 1), RealCluster.Deadline, Cancellation);
        var owner = await Home.Nodes[0].Client.OwnerAsync("order-1", RealCluster.Deadline, Cancellation);

        await Script.RunAsync("scripts/cluster.sh", Home.Folder, "kill", "--owner", "order-1", "--no-wait");

        Assert.Equal(owner, Assert.Single(Home.Nodes.Except(Home.Running)).Name);
        await AgreeAsync(25, 25);
    }

    private static string Text(IEnumerable<(string Node, int Shards)> counts) =>
        string.Join(' ', counts.Where(count => count.Shards > 0).Select(count => $"{count}").Order(StringComparer.Ordinal));

    private Task AgreeAsync(params int[] expected)
    {
        string[] views = [];
        return Eventually.HoldsAsync(
            async () =>
            {
                var page = await DashboardAsync();
                views = [Text(page), Text(await StatusAsync()), Text(await TopAsync())];
                return page.Select(count => count.Shards).Order().SequenceEqual(expected)
                    && views.Distinct(StringComparer.Ordinal).Count() == 1;
            },
            () => $"the dashboard, status and top agree: {string.Join(" / ", views)}");
    }

    private async Task<(string Node, int Shards)[]> DashboardAsync()
    {
        var history = await NodeHttp.GetAsync<JsonNode>(new Uri(Home.Dashboard!.Http, "lab/history"), RealCluster.Deadline, Cancellation);
        var owners = history["frames"]!.AsArray().LastOrDefault()?["owners"]!.AsObject() ?? [];
        return [.. owners.CountBy(shard => $"{shard.Value}", StringComparer.Ordinal).Select(node => (node.Key, node.Value))];
    }

    private async Task<IEnumerable<(string, int)>> StatusAsync() =>
        JsonNode.Parse((await Script.RunAsync("scripts/cluster.sh", Home.Folder, "status", "--json")).Output)!["nodes"]!.AsArray()
            .Select(node => ($"{node!["name"]}", (int?)node["shards"] ?? 0));

    /// <summary><c>pbm top</c> draws these rows.</summary>
    private async Task<IEnumerable<(string, int)>> TopAsync()
    {
        using var pbm = await PbmSocket.ConnectAsync(Home.Running[0].Spec.PbmPort, Cancellation);
        var (rows, _) = await pbm.RunAsync(["overview", "tail"], isStreaming: true, Cancellation);
        return rows.Split('\n').Select(row => row.Split(" | ")).Select(cells => (cells[0], int.Parse(cells[4].Split(' ')[0])));
    }
}
