using System.Net.Http.Json;
using System.Text.Json;
using ActorDist.Dashboard;
using Akka.Actor;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>The list of problems in an application's cluster, as pbm and the dashboard's data show it.</summary>
[Slow]
public sealed class ApplicationDoctorSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [FullTier]
    public async Task A_problem_on_another_member_is_listed_until_its_cause_is_gone()
    {
        await using var plain = await ShopMember.StartAsync("worker", seed: null, dashboard: null);
        await using var worker = await ShopMember.StartAsync("worker", plain, new() { PbmEnabled = false });
        await using var web = await ShopMember.StartAsync("web", plain, new() { PbmPort = 0 }, app => app.MapClusterDashboard("/"));
        var pbm = ClusterDashboard.Find(web.System)!;
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = web.Url };
        await DoctorSaysAsync(pbm, exitCode: 0, $"Not checked: {plain.Name}.", "Members checked: 2. Problems: 0.");

        var job = worker.StartRestartLoop();

        await DoctorSaysAsync(
            pbm, exitCode: 1, $"restarts | critical | {worker.Name} | /user/job: ", "IOException: The database is <b>offline");
        var (_, json) = await RunAsync(pbm, "cluster", "doctor", "--json");
        Assert.Contains("/user/job", json, StringComparison.Ordinal);
        Assert.DoesNotContain(ShopMember.Secret, json, StringComparison.Ordinal);
        await Eventually.HoldsAsync(async () => (await ProblemsAsync()).Length > 0);
        var shown = Assert.Single(await ProblemsAsync());
        Assert.Equal((worker.Name, "/user/job"), ($"{shown.GetProperty("node")}", $"{shown.GetProperty("actor")}"));

        worker.System.Stop(job);

        await DoctorSaysAsync(pbm, exitCode: 0, "Status: ok");
        await Eventually.HoldsAsync(async () => (await ProblemsAsync()).Length == 0);

        await worker.System.Terminate();

        await DoctorSaysAsync(pbm, exitCode: 1, $"membership | critical | {worker.Name} | The member does not answer");

        async Task<JsonElement[]> ProblemsAsync() =>
            [.. (await http.GetFromJsonAsync<JsonElement>("overview", Cancel)).GetProperty("problems").EnumerateArray()];
    }

    [Fact]
    [FullTier]
    public async Task Losses_that_are_too_few_for_a_problem_are_still_counted()
    {
        await using var worker = await ShopMember.StartAsync("worker", seed: null, new() { PbmEnabled = false });
        await using var web = await ShopMember.StartAsync("web", worker, new() { PbmPort = 0 });
        var pbm = ClusterDashboard.Find(web.System)!;

        for (var sent = 0; sent < 3; sent++)
            worker.System.ActorSelection("/user/missing").Tell(new Refund());

        await DoctorSaysAsync(pbm, exitCode: 0, $"Messages lost since the start: 3 Refund on {worker.Name}.", "Status: ok");
        using var json = JsonDocument.Parse((await RunAsync(pbm, "cluster", "doctor", "--json")).Text);
        Assert.Equal(3, Assert.Single(json.RootElement.GetProperty("lost").EnumerateArray()).GetProperty("count").GetInt32());
    }

    [Fact]
    public async Task A_node_that_has_not_joined_names_its_seeds()
    {
        // The seed is this node's own listener under another system name, which it refuses.
        var port = TestPorts.Next();
        using var system = ActorSystem.Create("alone", $$"""
            akka { actor.provider = cluster, loglevel = off, remote.dot-netty.tcp { hostname = 127.0.0.1, port = {{port}} } }
            akka.cluster.seed-nodes = ["akka.tcp://misspelt@127.0.0.1:{{port}}"]
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            """);
        var pbm = await ClusterDashboard.StartAsync(system, new() { PbmPort = 0 });
        var seeds = $"The seeds are akka.tcp://misspelt@127.0.0.1:{port}.";

        await DoctorSaysAsync(pbm, exitCode: 1, seeds);
        Assert.Contains(seeds, (await RunAsync(pbm, "cluster", "gossip")).Text, StringComparison.Ordinal);
    }

    private static async Task DoctorSaysAsync(ClusterDashboard pbm, int exitCode, params string[] parts)
    {
        var (code, text) = (0, "");
        await Eventually.HoldsAsync(
            async () =>
            {
                (code, text) = await RunAsync(pbm, "cluster", "doctor");
                return code == exitCode && parts.All(part => text.Contains(part, StringComparison.Ordinal));
            },
            () => $"exit code {code}: {text}");
    }

    private static async Task<(int Code, string Text)> RunAsync(ClusterDashboard pbm, params string[] command)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        return (await PbmApp.RunAsync([$"{pbm.PbmEndPoint}", .. command], output, errors, Cancel), $"{output}{errors}");
    }

    private sealed record Refund;
}
