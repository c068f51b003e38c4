using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[Collection(nameof(ThreeNodes))]
public sealed class MistakenScalingSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private const string Groups = "v1.0/mistakes/groups";

    [Fact]
    public async Task A_removal_from_an_unknown_group_is_rejected_even_after_that_group_is_created()
    {
        var rejected = await SubmitAsync("typo", "wbe", -2);
        Assert.Equal(409, rejected.Status);
        Assert.Contains("There is no group 'mistakes/wbe'", rejected.Error, StringComparison.Ordinal);
        Assert.Equal(404, (await SendAsync(HttpMethod.Get, $"{Groups}/wbe/state")).Status);

        Assert.Equal(200, (await SubmitAsync("typo-created", "wbe", 3)).Status);
        foreach (var node in Cluster.Nodes)
        {
            using var pbm = await PbmSocket.ConnectAsync(node.Spec.PbmPort, Cancellation);
            var words = "autoscale submit -i typo -g mistakes/wbe -c -2".Split(' ');
            var (text, _) = await pbm.RunAsync(words, isStreaming: false, Cancellation);
            Assert.EndsWith("use a new request ID. (failed)", text, StringComparison.Ordinal);
        }

        Assert.Equal(409, (await SubmitAsync("typo", "wbe", -2)).Status);
        Assert.Equal(3, await SizeAsync("wbe"));
        Assert.Equal(200, (await SubmitAsync("typo-corrected", "wbe", -2)).Status);
        Assert.Equal(1, await SizeAsync("wbe"));
    }

    [Fact]
    public async Task Pbm_executes_a_policy_with_a_metric_and_both_interfaces_reject_a_negative_one()
    {
        Assert.Equal(200, (await SubmitAsync("metric", "measured", 4)).Status);
        object[] steps = [new { Upper = 10, Change = -1 }, new { Lower = 10, Change = 2 }];
        var policy = new { Name = "load", Cooldown = 0, Type = "webhook", Steps = steps };
        Assert.Equal(201, (await SendAsync(HttpMethod.Post, $"{Groups}/measured/policies", new[] { policy }, key: "policy")).Status);
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);

        Assert.Contains("is not negative; it is '-1'", await ExecuteAsync("-1"), StringComparison.Ordinal);
        Assert.Equal(400, (await SendAsync(HttpMethod.Post, $"{Groups}/measured/policies/load/execute?metric=-1")).Status);
        Assert.Equal(4, await SizeAsync("measured"));

        await ExecuteAsync("10.5");
        Assert.Equal(6, await SizeAsync("measured"));

        async Task<string> ExecuteAsync(string metric)
        {
            var words = $"autoscale execute -g mistakes/measured -p load -k alarm{metric} --metric {metric}".Split(' ');
            return (await pbm.RunAsync(words, isStreaming: false, Cancellation)).Text;
        }
    }

    private Task<Reply> SubmitAsync(string id, string group, int change) =>
        SendAsync(HttpMethod.Put, $"v1/requests/{id}", new { GroupId = $"mistakes/{group}", Change = change });

    private async Task<int?> SizeAsync(string group) =>
        (int?)(await SendAsync(HttpMethod.Get, $"{Groups}/{group}/state")).Json["group"]?["desiredCapacity"];

    private Task<Reply> SendAsync(HttpMethod method, string route, object? body = null, string? key = null) => NodeHttp.SendAsync(
        method,
        new Uri(Cluster.Nodes[0].Spec.Http, route),
        body is null ? null : NodeHttp.Json(body),
        RealCluster.Deadline,
        Cancellation,
        ("Idempotency-Key", key));
}
