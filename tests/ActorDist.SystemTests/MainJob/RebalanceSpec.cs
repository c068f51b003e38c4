using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>The README's first example shows what happened to shards and scaling groups.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class RebalanceSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Fact]
    [FullTier]
    public async Task Killing_the_coordinator_restarts_its_shards_without_traffic_and_reports_the_moves()
    {
        var victim = await Cluster.OldestAsync(Cancellation);
        var survivors = Cluster.Others(victim);
        string[] lost = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                var homes = await Cluster.ShardHomesAsync(victim, Cancellation);
                var byNode = homes.ToLookup(home => home.Value, home => home.Key, StringComparer.Ordinal);
                lost = [.. byNode[victim.Name]];
                return homes.Count == 50 && byNode.All(shards => shards.Count() is 16 or 17);
            },
            "all shards are allocated evenly");

        var kill = await Script.RunAsync("scripts/cluster.sh", Cluster.Home.Folder, "kill", "oldest");

        Assert.True(kill.ExitCode == 0, $"{kill}");
        Assert.Contains($"{lost.Length} shards moved in ", kill.Output, StringComparison.Ordinal);
        Assert.Contains("; 50 are running", kill.Output, StringComparison.Ordinal);
        var reported = kill.Output.Split('\n').Where(row => row.StartsWith($"  {victim.Name} -> ", StringComparison.Ordinal))
            .SelectMany(row => row.Split(": ")[1].Split(", "));
        Assert.Equal(lost.Order(StringComparer.Ordinal), reported.Order(StringComparer.Ordinal), StringComparer.Ordinal);
        await Eventually.HoldsAsync(async () =>
            JsonNode.Parse(await Cluster.PbmAsync(survivors[0], "--json", "cluster-sharding", "region-stats", "-r", "converger"))!
                ["unallocated"] is JsonArray { Count: 0 });

        var successor = (await survivors[0].Client.MembersAsync(Cancellation)).OldestName;
        Assert.Contains($"downed {victim.Name} on crash evidence", kill.Output, StringComparison.Ordinal);
        Assert.Contains($"{successor} is now the oldest member and takes over from {victim.Name}", kill.Output, StringComparison.Ordinal);

        var start = await Script.RunAsync("/bin/sh", Home.Folder, "-c", kill.LastLine.Split("To repair, run: ")[1]);

        Assert.True(start.ExitCode == 0, $"{start}");
        var regained = (await Cluster.ShardHomesAsync(victim, Cancellation))
            .ToLookup(home => home.Value, home => home.Key, StringComparer.Ordinal);
        var listed = start.Output.Split('\n').SelectMany(row => row.Split($" -> {victim.Name}: ") is [_, var ids] ? ids.Split(", ") : []);
        Assert.InRange(regained[victim.Name].Count(), 16, 17);
        Assert.Equivalent(regained[victim.Name].ToArray(), listed.ToArray(), strict: true);
    }

    [Fact]
    public async Task Submit_says_how_much_of_a_change_the_limits_absorbed()
    {
        await AutoscaleAsync("create -t limits -n capped --min 1 --max 4");
        Assert.DoesNotContain("limited", await AutoscaleAsync("submit -i capped-1 -g capped -c 1"), StringComparison.Ordinal);
        foreach (var (command, end) in new[]
        {
            ("submit -i capped-2 -g capped -c 5", "maximum of 4: +2 of +5"),
            ("submit -i capped-3 -g capped -c 5", "maximum of 4: 0 of +5"),
            ("submit -i capped-4 -g limits/capped -c -9", "minimum of 1: -3 of -9"),
            ("submit -i capped-2 -g capped -c 5", "maximum of 4: +2 of +5"),
        })
        {
            Assert.EndsWith($" | limited by the {end} applied", await AutoscaleAsync(command), StringComparison.Ordinal);
        }

        var row = await AutoscaleAsync("groups -t limits --long");
        Assert.StartsWith($"{await AutoscaleAsync("groups -t limits")} | capped | 1 desired | ", row, StringComparison.Ordinal);
        Assert.EndsWith(" active | min 1 | max 4", row, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Submit_with_a_tenant_runs_in_the_entity_of_its_id_and_prints_the_group()
    {
        const string Submit = "submit -i routed-1 -g routes/routed -c 2";
        Assert.EndsWith(" | scaled | Done | 2 desired", await AutoscaleAsync(Submit), StringComparison.Ordinal);
        Assert.EndsWith(" | 2 desired | answered before", await AutoscaleAsync(Submit), StringComparison.Ordinal);

        // A rebalance stops the entity, and the next submission starts it again.
        await Eventually.HoldsAsync(async () =>
        {
            await AutoscaleAsync(Submit);
            return (await AutoscaleAsync("owner -i routed-1")).Contains(" | running | ", StringComparison.Ordinal);
        });
    }

    private async Task<string> AutoscaleAsync(string command) =>
        (await Cluster.PbmAsync(Cluster.Nodes[0], ["autoscale", .. command.Split(' ')])).TrimEnd();
}
