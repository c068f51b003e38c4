using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Autoscaling;

/// <summary>
/// Kills or pauses a group's owner while it converges, on three real nodes. The simulated cloud's ledger must show exactly the
/// requested creations and deletions.
/// </summary>
[FullTier]
public sealed class ConvergenceFaultSpec() : ClusterTest(
    RealCluster.Of(3, Downing.OnCrashOrTimeout, "actordist.autoscale.cloud.timeout=60s") with { Cloud = CloudSpec.Of(freePort: true, "50ms") })
{
    private CloudClient Cloud => Home.Cloud!.Client;

    [Fact]
    public async Task Should_create_and_delete_exactly_as_requested_if_owners_are_killed_or_paused()
    {
        var group = await PbmAsync("autoscale", "create", "-t", "acme", "-n", "web", "--max", "50", "-k", "create").GroupAsync();
        await PbmAsync("autoscale", "policy", "-g", group, "-n", "up", "-c", "10");
        await PbmAsync("autoscale", "policy", "-g", group, "-n", "down", "-c", "-8");

        // Scale up by ten, and kill the owner while its cloud calls are in flight.
        await Cloud.AddFaultAsync(new CloudFault("slow", "create", Delay: "300ms"), Cancellation);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "up", "-k", "ten");
        await Eventually.HoldsAsync(async () => Count(await Cloud.LedgerAsync(group, Cancellation), "created") > 0, "the first server is created");
        var dead = await OwnerAsync(group);
        await dead.KillAsync(Cancellation);
        await Cloud.ClearFaultsAsync(Cancellation);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "up", "-k", "ten");
        await ConvergedAsync(group, 10);
        Assert.Equal((10, 0), await LedgerAsync(group));
        await Cluster.Control.StartAsync(dead.Name, new Progress<string>(), Cancellation);

        // Scale down by eight, three times with one key. The owner is paused with five deletions in flight and three to go. It is
        // replaced, and later resumes with a stale epoch.
        await Cloud.AddFaultAsync(new CloudFault("slow", "delete", Times: 5, Delay: "2s"), Cancellation);
        var still = await OwnerAsync(group);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "down", "-k", "eight");
        var incarnation = still.Incarnation;
        await still.PauseAsync(Cancellation);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "down", "-k", "eight");
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "down", "-k", "eight");
        await ConvergedAsync(group, 2);
        await still.ResumeAsync(Cancellation);
        // The pause may have come before or during its calls. So either the cloud rejects a late call, or the node learns of its
        // removal first and stops its shards.
        await Eventually.HoldsAsync(
            async () => still.Incarnation != incarnation
                || (await Cloud.LedgerAsync(group, Cancellation)).Any(entry => entry.Action is "refused"),
            "a call of the owner that was replaced is refused, or it has ended");

        Assert.Equal((10, 8), await LedgerAsync(group));
        var alive = 0;
        foreach (var entry in await Cloud.LedgerAsync(group, Cancellation))
        {
            alive += entry.Action switch { "created" => 1, "deleted" => -1, _ => 0 };
            Assert.InRange(alive, 0, 10);
        }
    }

    [Fact]
    public async Task Should_converge_after_a_decisions_owner_dies_and_after_a_partition()
    {
        // The owner dies after a decision is acknowledged, but before any server is created.
        var group = await PbmAsync("autoscale", "create", "-t", "acme", "-n", "web", "--max", "50", "-k", "create").GroupAsync();
        await PbmAsync("autoscale", "policy", "-g", group, "-n", "up", "-c", "10");
        await PbmAsync("autoscale", "policy", "-g", group, "-n", "down", "-c", "-4");
        await Cloud.AddFaultAsync(new CloudFault("fail-before", "create"), Cancellation);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "up", "-k", "ten");
        // The schedules fall due while the group has no owner. The new owner must fire each one once.
        var dead = await OwnerAsync(group);
        await AddSchedulesAsync(group, count: 3, DateTimeOffset.UtcNow.AddSeconds(1));
        await dead.KillAsync(Cancellation);
        await Cloud.ClearFaultsAsync(Cancellation);
        await ConvergedAsync(group, 13);
        Assert.Equal((13, 0), await LedgerAsync(group));
        await Cluster.Control.StartAsync(dead.Name, new Progress<string>(), Cancellation);

        // The owner is partitioned from the others during its deletions, but still reaches the cloud. The others take over meanwhile.
        await Cloud.AddFaultAsync(new CloudFault("slow", "delete", Times: 3, Delay: "3s"), Cancellation);
        var cut = await OwnerAsync(group);
        var links = new FaultSwitchLinks(() => Home.Running);
        await PbmAsync("autoscale", "execute", "-g", group, "-p", "down", "-k", "four");
        await links.BreakAsync(
            new LinkFault.Partition([cut.Name], [.. Home.Nodes.Where(node => node != cut).Select(node => node.Name)]), Cancellation);
        await RealCluster.WaitOutsideAsync([cut], Cancellation);
        await ConvergedAsync(group, 9);
        Assert.Equal((13, 4), await LedgerAsync(group));
    }

    private async Task AddSchedulesAsync(string group, int count, DateTimeOffset at)
    {
        var slash = group.IndexOf('/', StringComparison.Ordinal);
        var policy = new { name = "late", cooldown = 0, type = "schedule", change = 1, args = new { at = at.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fff'Z'", CultureInfo.InvariantCulture) } };
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(10) };
        http.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        using var reply = await http.PostAsJsonAsync(
            new Uri(Home.Nodes[0].Spec.Http, $"v1.0/{group[..slash]}/groups/{group[(slash + 1)..]}/policies"), Enumerable.Repeat(policy, count), Cancellation);
        reply.EnsureSuccessStatusCode();
    }

    private static int Count(IEnumerable<LedgerEntry> entries, string action) =>
        entries.Count(entry => string.Equals(entry.Action, action, StringComparison.Ordinal));

    private async Task<(int Created, int Deleted)> LedgerAsync(string group)
    {
        var entries = await Cloud.LedgerAsync(group, Cancellation);
        return (Count(entries, "created"), Count(entries, "deleted"));
    }

    private Task ConvergedAsync(string group, int servers) => Eventually.HoldsAsync(
        async () =>
        {
            var state = await PbmAsync("--json", "autoscale", "state", "-g", group).JsonAsync();
            return state is not null && !(bool)state["isDirty"]! && (int)state["active"]! == servers;
        },
        $"{group} has {servers} servers and has converged");

    private async Task<NodeProcess> OwnerAsync(string group)
    {
        NodeProcess? owner = null;
        await Eventually.HoldsAsync(
            async () =>
            {
                var found = await PbmAsync("--json", "cluster-sharding", "find-entity", "-r", "converger", "-e", group).JsonAsync();
                var home = found?["homes"]?.AsArray().FirstOrDefault()?["address"]?.GetValue<string>();
                owner = Home.Nodes.FirstOrDefault(node => home?.EndsWith(node.Spec.Address, StringComparison.Ordinal) is true);
                return owner is not null;
            },
            "the group has an owner");
        return owner!;
    }

    private Asked PbmAsync(params string[] words) => new(Home, words);

    /// <summary>Sends a pbm command to each running node in turn, until one answers.</summary>
    private sealed class Asked(ClusterHome home, string[] words)
    {
        public System.Runtime.CompilerServices.TaskAwaiter GetAwaiter() => ((Task)AskAsync()).GetAwaiter();

        public async Task<string> GroupAsync() => (await AskAsync())!.Split(' ')[0];

        public async Task<JsonNode?> JsonAsync() => JsonNode.Parse(await AskAsync());

        private async Task<string> AskAsync()
        {
            var said = "";
            await Eventually.HoldsAsync(
                async () =>
                {
                    var node = home.Running[Random.Shared.Next(home.Running.Count)];
                    var result = await Script.RunAsync("scripts/pbm", home.Folder, [$"{NodeSpec.Loopback}:{node.Spec.PbmPort}", .. words]);
                    said = result.Output.Trim();
                    return result.ExitCode == 0;
                },
                string.Join(' ', words));
            return said;
        }
    }
}
