using System.Text.Json.Nodes;
using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests;

[FullTier]
public sealed class DoctorSpec() : ClusterTest(RealCluster.Of(3, Downing.Off, "actordist.crdts.max-keys=1"))
{
    [Fact]
    public async Task Should_follow_a_cluster_from_healthy_to_unavailable()
    {
        var first = Cluster.Nodes[0];
        using var client = new ClusterClient(new ClientOptions(first.Spec.Http));
        await BecomesAsync("registers", "ok", "survives 1 more failure.");
        await ExitCodeFollowsStatusAsync();

        await Cluster.PbmAsync(first, "crdt", "inc", "-k", "hits", "-t", "pncounter");
        await BecomesAsync("budgets", "critical", "1 of 1 CRDT keys");
        Assert.Contains("1 of 1 CRDT keys", string.Concat(await first.Client.ReasonsAsync(Cancellation)), StringComparison.Ordinal);
        var services = (await client.AskAsync("v1/health", Cancellation))!["services"]!;
        Assert.Equal(("available", "partial"), ((string?)services["registers"], (string?)services["crdts"]));

        await client.DoAsync(HttpMethod.Put, "v1/faults/clock", new() { ["node"] = "n2", ["skew"] = "60s" }, Cancellation);
        await BecomesAsync("clocks", "warning", "n2 is at least");

        // One failure is survivable, as reported: a watch on the dying node continues elsewhere.
        using var watcher = new ClusterClient(new ClientOptions(Cluster.Nodes[2].Spec.Http, first.Spec.Http));
        var change = watcher.Registers.WatchAsync("flag", after: 0, Cancellation).FirstAsync(Cancellation).AsTask();
        await Cluster.Nodes[2].KillAsync(Cancellation);
        await BecomesAsync("registers", "warning", "survives 0 more failures.");
        await client.Registers.PutAsync("flag", "on", Cancellation);
        Assert.Equal("on", (await change.WaitAsync(RealCluster.Deadline, Cancellation)).Value?.Text);

        await Cluster.Nodes[1].KillAsync(Cancellation);
        Assert.Contains("A majority needs 1 more.", await ExitCodeFollowsStatusAsync(), StringComparison.Ordinal);

        async Task<string> ExitCodeFollowsStatusAsync()
        {
            var run = await Script.RunAsync("scripts/pbm", Home.Folder, $"127.0.0.1:{first.Spec.PbmPort}", "cluster", "doctor", "--json");
            Assert.Equal((string?)JsonNode.Parse(run.Output)!["status"] is "ok" ? 0 : 1, run.ExitCode);
            return run.Output;
        }

        Task BecomesAsync(string check, string status, string message)
        {
            JsonObject? seen = null;
            return Eventually.HoldsAsync(
                async () => (seen = await client.AskAsync("v1/doctor", Cancellation))!["checks"]!.AsArray().Any(finding =>
                    ($"{finding!["check"]}", $"{finding["status"]}") == (check, status)
                    && $"{finding["message"]}".Contains(message, StringComparison.Ordinal)),
                () => $"{check} is {status}: {seen}");
        }
    }
}
