using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.LongRunning;

/// <summary>
/// One day of a client that uses every store through one node. It deletes whatever it creates under a new name, so its live data stays
/// the same size, and anything that grows is the node's.
/// </summary>
internal sealed class DailyTraffic(NodeProcess node, int day, CancellationToken cancellation)
{
    public const int Rounds = 12;
    public const string Counter = "v1/registers/rounds";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public async Task RunAsync()
    {
        var definition = GroupClient.Definition($"day-{day}", most: 10, changes: [1]);
        var group = (await KeyedAsync(HttpMethod.Post, "v1.0/acme/groups", definition)).Json["group"]!["id"];
        for (var round = 0; round < Rounds; round++)
        {
            var name = $"{day}-{round}";
            await UseRegistersAsync(name);
            await UseRecipesAsync(name);
            await UseAvailableStoresAsync($"user-{round}");
            await KeyedAsync(HttpMethod.Post, $"v1.0/acme/groups/{group}/scale", new { Change = round % 2 == 0 ? 1 : -1 });
            await SendAsync(HttpMethod.Put, $"v1/requests/order-{name}", new { GroupId = "web", Change = round % 2 == 0 ? 1 : -1 });
            await Task.Delay(Pause, cancellation);
        }

        await KeyedAsync(HttpMethod.Delete, $"v1.0/acme/groups/{group}?force=true");
    }

    private async Task UseRegistersAsync(string name)
    {
        await KeyedAsync(HttpMethod.Post, $"{Counter}/increment");
        object[] puts = [new { Put = $"a-{name}", Value = "1" }, new { Put = $"b-{name}", Value = "2" }];
        await KeyedAsync(HttpMethod.Post, "v1/transactions", new { Success = puts });
        await SendAsync(HttpMethod.Get, $"v1/registers/a-{name}/watch?after=0", body: null);
        await KeyedAsync(HttpMethod.Delete, $"v1/registers/a-{name}");
        await KeyedAsync(HttpMethod.Post, "v1/transactions", new { Success = new[] { new { Delete = $"b-{name}" } } });
    }

    private async Task UseRecipesAsync(string name)
    {
        var session = (await KeyedAsync(HttpMethod.Post, "v1/recipes/sessions", new { LeaseMs = 60_000 })).Text("session");
        await KeyedAsync(HttpMethod.Post, $"v1/recipes/lock/{name}/acquire", new { Session = session });
        await KeyedAsync(HttpMethod.Post, $"v1/recipes/queue/{name}/put", new { Value = name });
        await KeyedAsync(HttpMethod.Post, $"v1/recipes/queue/{name}/take", new { });
        await KeyedAsync(HttpMethod.Delete, $"v1/recipes/sessions/{session}");

        // This session is abandoned, and must expire.
        await KeyedAsync(HttpMethod.Post, "v1/recipes/sessions", new { LeaseMs = 1000 });
    }

    /// <summary>An interrupted update with a key would stay unknown, so these have none.</summary>
    private async Task UseAvailableStoresAsync(string user)
    {
        var cart = await SendAsync(HttpMethod.Get, "v1/quorum/cart/ada", body: null);
        await SendAsync(HttpMethod.Put, "v1/quorum/cart/ada", "milk", ("Quorum-Context", cart.Headers.GetValueOrDefault("Quorum-Context")));
        foreach (var type in (string[])["pncounter", "op-counter"])
            await SendAsync(HttpMethod.Post, $"v1/crdts/{type}/visits-{type}", new { Act = "inc" });
        foreach (var type in (string[])["orset", "aw-set", "op-set"])
        {
            await SendAsync(HttpMethod.Post, $"v1/crdts/{type}/online-{type}", new { Act = "add", Element = user });
            await SendAsync(HttpMethod.Post, $"v1/crdts/{type}/online-{type}", new { Act = "remove", Element = user });
        }
    }

    private Task<Reply> KeyedAsync(HttpMethod method, string route, object? body = null) =>
        SendAsync(method, route, body, (NodeHttp.KeyHeader, $"{Guid.NewGuid()}"));

    /// <summary>Repeats a request until the node has decided it.</summary>
    private async Task<Reply> SendAsync(HttpMethod method, string route, object? body, params (string, string?)[] headers)
    {
        var at = new Uri(node.Spec.Http, route);
        Reply reply = null!;
        await Eventually.HoldsAsync(
            async () =>
            {
                var content = body is null ? null : NodeHttp.Json(body);
                reply = await NodeHttp.SendAsync(method, at, content, RealCluster.Deadline, cancellation, headers);
                return reply.Outcome == Outcome.Decided;
            },
            () => $"{node.Name} answers {method} {route}: {reply.Error}");
        var isRead = method == HttpMethod.Get;
        Assert.True(reply.IsDone || reply.Status == 300 || (isRead && reply.Status == 404), $"{method} {route}: {reply.Error}");
        return reply;
    }
}
