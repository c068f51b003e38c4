using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[Collection(nameof(ThreeNodes))]
public sealed class NameSwapSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private const string Groups = "v1.0/swap/groups";

    [Fact]
    public async Task A_retry_is_not_applied_again_after_its_group_name_moves_to_another_group()
    {
        Assert.Equal((200, 200), (await RequestAsync("fill-live", "swap/live", 8), await RequestAsync("fill-next", "swap/next", 8)));
        Assert.Equal((202, 200), (await ScaleAsync("key-first"), await RequestAsync("request-first", "swap/live", -2)));

        Assert.Equal(204, await RenameAsync("live", "previous"));
        Assert.Equal((409, 409), (await RequestAsync("between-1", "swap/live", 1), await RequestAsync("between-2", "swap/live", 1)));
        Assert.Equal((202, 202), (await ScaleAsync("key-first"), await ScaleAsync("request-first")));
        Assert.Equal((404, 404), (await ScaleAsync("unused"), await ScaleAsync("fill-next")));
        Assert.Equal(204, await RenameAsync("next", "live"));
        Assert.Equal((200, 202), (await RequestAsync("key-first", "swap/live", -2), await ScaleAsync("request-first")));

        Assert.Equal((409, 409), (await RequestAsync("between-1", "swap/live", 1), await RequestAsync("between-2", "swap/live", 1)));
        var sizes = (await SendAsync(HttpMethod.Get, Groups)).Json["groups"]!.AsArray()
            .Select(group => $"{group!["state"]!["name"]} {group["state"]!["desiredCapacity"]}");
        Assert.Equal("live 8, previous 4", string.Join(", ", sizes.Order(StringComparer.Ordinal)));
    }

    private async Task<int> RequestAsync(string id, string groupId, int change) =>
        (await SendAsync(HttpMethod.Put, $"v1/requests/{id}", new { groupId, change })).Status;

    private async Task<int> ScaleAsync(string key) =>
        (await SendAsync(HttpMethod.Post, $"{Groups}/live/scale", new { Change = -2 }, key)).Status;

    private async Task<int> RenameAsync(string group, string name) => (await SendAsync(
        HttpMethod.Put, $"{Groups}/{group}/config",
        new { name, Cooldown = 0, MinEntities = 0, MaxEntities = 9, Metadata = new { } })).Status;

    private Task<ActorDist.Client.Reply> SendAsync(HttpMethod method, string path, object? body = null, string? key = null) =>
        NodeHttp.SendAsync(
        method, new Uri(Cluster.Nodes[0].Spec.Http, path), body is null ? null : NodeHttp.Json(body), RealCluster.Deadline, Cancellation,
        ("Idempotency-Key", key));
}
