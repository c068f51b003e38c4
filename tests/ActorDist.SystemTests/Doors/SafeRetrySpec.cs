using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Page;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>What a caller is told after an unknown outcome, and what its retry does.</summary>
[FullTier]
public sealed class SafeRetrySpec() : ClusterTest(RealCluster.Of(3, Downing.Off))
{
    private const string NewGroup = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0,"maxEntities":9},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}},
         "scalingPolicies":[{"name":"up","type":"webhook","change":2,"cooldown":600}]}
        """;

    private NodeProcess Node => Home.Node("n1");

    [Fact]
    public async Task The_cooldown_absorbs_the_repeat_of_an_execution_whose_outcome_was_unknown()
    {
        var (group, policy) = await CreateAsync("executed");

        var first = await WhilePeersStallAsync(() => PostAsync($"{policy}execute"));
        Assert.Equal((503, "OutcomeUnknown"), (first.Status, (string?)first.Json["error"]!["type"]));
        Assert.Null(first.RetryAfter);
        Assert.DoesNotContain("same Idempotency-Key", first.BodyText, StringComparison.Ordinal);

        await Eventually.HoldsAsync(async () => (await PostAsync($"{policy}execute")).Status == 403, "the cooldown rejects a repeat");
        Assert.Equal(2, await SizeAsync(group));
    }

    [Fact]
    public async Task The_cooldown_absorbs_the_repeat_of_a_webhook_call_that_got_no_answer()
    {
        var (group, policy) = await CreateAsync("hooked");
        var created = await PostAsync($"{policy}webhooks", """[{"name":"alarm"}]""", key: "alarm");
        var webhook = (string)created.Json["webhooks"]![0]!["links"]![1]!["href"]!;

        var first = await WhilePeersStallAsync(() => PostAsync(webhook, timeout: TimeSpan.FromSeconds(1)));
        Assert.Equal(Outcome.Unknown, first.Outcome);
        await Eventually.HoldsAsync(async () => await SizeAsync(group) == 2, "the abandoned call takes effect");

        Assert.Equal(202, (await PostAsync(webhook)).Status);
        Assert.Equal(2, await SizeAsync(group));
    }

    [Fact]
    public async Task An_unknown_outcome_invites_a_retry_only_if_the_write_has_a_key()
    {
        const string Declined = "v1/registers/declined/increment";
        const string Keyed = "v1/registers/keyed/increment";
        await PostAsync(Declined, key: "none");
        await PostAsync(Keyed, key: "first");

        var replies = await WhilePeersStallAsync(() => Task.WhenAll(PostAsync(Declined, key: "none"), PostAsync(Keyed, key: "second")));

        Assert.All(replies, reply => Assert.Equal("unknown", reply.Text("outcome")));
        Assert.Null(replies[0].RetryAfter);
        Assert.NotNull(replies[1].RetryAfter);
    }

    [Theory]
    [InlineData("answered", "30s", 7)]
    [InlineData("timed-out", "1s", 4)]
    public async Task After_an_unknown_outcome_pbm_prints_a_retry_that_applies_once(string register, string timeout, int exitCode)
    {
        string[] increment = ["register", "incr", "-k", register];
        await Cluster.PbmAsync(Node, increment);

        string[] line = [$"{NodeSpec.Loopback}:{Node.Spec.PbmPort}", "--outcomes", "--timeout", timeout, .. increment];
        var first = await WhilePeersStallAsync(() => Script.RunAsync("scripts/pbm", Home.Folder, line));

        Assert.True(first.ExitCode == exitCode, first.ToString());
        var retry = first.Error.TrimEnd().Split('\n')[^1].Trim().Split(' ');
        Assert.Matches(@"^actordist-auto\.\d+\.\w+$", retry[^1]);
        await Eventually.HoldsAsync(async () => (await Script.RunAsync("scripts/pbm", Home.Folder, retry[1..])).ExitCode == 0);
        await Cluster.PbmAsync(Node, retry[2..]);
        Assert.Equal("2", (await GetAsync($"v1/registers/{register}")).BodyText);
    }

    [Fact]
    public async Task After_an_unknown_outcome_the_dashboard_offers_a_retry_that_applies_once()
    {
        const string Outcome = "document.getElementById('answer-registers').dataset.outcome";
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(Node.Spec.Http);
        await Browser.ViewAsync(page, "data");
        await page.ClickAsync("#work-details summary");
        await page.SelectOptionAsync("#work-do", "increment");
        await page.ClickAsync("#work-submit");
        await Browser.ShowsAsync(page, "the first increment succeeds", $"() => {Outcome} === 'ok'");

        await WhilePeersStallAsync(async () =>
        {
            await page.ClickAsync("#work-submit");
            return await page.WaitForFunctionAsync($"() => {Outcome} === 'unknown'");
        });
        await Eventually.HoldsAsync(
            async () => (await GetAsync("v1/registers/dashboard-demo.stage")).BodyText is "2", "the increment takes effect");
        await page.ClickAsync("#answer-registers button");

        await Browser.ShowsAsync(page, "the retry succeeds", $"() => {Outcome} === 'ok'");
        Assert.Equal("2", (await GetAsync("v1/registers/dashboard-demo.stage")).BodyText);
    }

    private async Task<T> WhilePeersStallAsync<T>(Func<Task<T>> send)
    {
        var peers = Cluster.Others(Node);
        await Task.WhenAll(peers.Select(peer => peer.PauseAsync(Cancellation)));
        var result = await send();
        await Task.WhenAll(peers.Select(peer => peer.ResumeAsync(Cancellation)));
        return result;
    }

    /// <summary>Returns the routes of a new group and its policy. They have IDs, because looking up a name would fail first.</summary>
    private async Task<(string Group, string Policy)> CreateAsync(string tenant)
    {
        var group = (await PostAsync($"v1.0/{tenant}/groups", NewGroup, key: "create")).Json["group"]!;
        return (Link(group), Link(group["scalingPolicies"]![0]!));

        static string Link(JsonNode resource) => (string)resource["links"]![0]!["href"]!;
    }

    private async Task<int?> SizeAsync(string group) => (int?)(await GetAsync($"{group}state")).Json["group"]?["desiredCapacity"];

    private Task<Reply> GetAsync(string route) =>
        NodeHttp.SendAsync(HttpMethod.Get, new Uri(Node.Spec.Http, route), body: null, RealCluster.Deadline, Cancellation);

    private async Task<Reply> PostAsync(string route, string body = "", string? key = null, TimeSpan? timeout = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(Node.Spec.Http, route)) { Content = new StringContent(body) };
        if (key is not null)
            request.Headers.Add(NodeHttp.KeyHeader, key);
        return await NodeHttp.Shared.SendAsync(request, timeout ?? RealCluster.Deadline, Cancellation);
    }
}
