using System.Net.Http.Json;
using System.Text.Json;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Reaches exactly the counts in docs/reference/limits.md on a whole node, and then asks for one more.</summary>
[FullTier]
[Collection<OnRunningNode>]
public sealed class CountLimitSpec(RunningNode node)
{
    private readonly string _name = $"{Guid.NewGuid():N}";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Groups => $"/v1.0/{_name}/groups";

    [Fact]
    public Task A_queue_takes_1024_items() => FillAsync(1024, _ => PostAsync($"/v1/recipes/queue/{_name}/put", new { Value = "x" }));

    [Theory]
    [InlineData("lock", "acquire", 256)]
    [InlineData("semaphore", "acquire", 256)]
    [InlineData("election", "acquire", 256)]
    [InlineData("group", "join", 128)]
    [InlineData("double-barrier", "join", 128)]
    [InlineData("partition", "join", 128)]
    public async Task A_recipe_takes_its_number_of_participants(string kind, string operation, int limit)
    {
        var session = await OpenSessionAsync();

        await FillAsync(limit, number => PostAsync($"/v1/recipes/{kind}/{_name}/{operation}", kind switch
        {
            "semaphore" => new { Session = session, Name = $"{number}", Number = 1, Limit = 1, KeepPlace = true },
            "double-barrier" => new { Session = session, Name = $"{number}", Number = limit },
            "group" => new { Session = session, Name = $"{number}" },
            "partition" => new { Session = session, Name = $"{number}", Items = (string[])["a"] },
            _ => (object)new { Session = session, Name = $"{number}", KeepPlace = true },
        }));
    }

    [Fact]
    public async Task A_partition_takes_1024_items()
    {
        var session = await OpenSessionAsync();

        await AdmitsOnlyAsync(1024, count => PostAsync(
            $"/v1/recipes/partition/{_name}{count}/join",
            new { Session = session, Name = "ada", Items = Enumerable.Range(1, count).Select(item => $"{item}") }));
    }

    [Fact]
    public Task A_transaction_without_a_name_takes_32_registers() => AdmitsOnlyAsync(32, count => PostAsync(
        "/v1/transactions", new { Success = Enumerable.Range(1, count).Select(key => new { Put = $"{_name}{key}", Value = "x" }) }));

    [Fact]
    public Task A_quorum_object_takes_100_siblings() =>
        FillAsync(100, number => node.Http.PutAsJsonAsync($"/v1/quorum/siblings/{_name}", number, Cancel));

    [Fact]
    public Task A_tenant_takes_1000_groups() => FillAsync(1000, number => PostAsync(Groups, Group($"group-{number}")));

    [Fact]
    public async Task A_group_takes_100_policies()
    {
        await DoneAsync(PostAsync(Groups, Group("web")));

        await FillAsync(100, number => PostAsync($"{Groups}/web/policies", Policy($"policy-{number}")));
    }

    [Fact]
    public async Task A_policy_takes_25_webhooks()
    {
        await DoneAsync(PostAsync(Groups, Group("web")));
        await DoneAsync(PostAsync($"{Groups}/web/policies", Policy("up")));

        await FillAsync(25, number => PostAsync($"{Groups}/web/policies/up/webhooks", new[] { new { Name = $"alarm-{number}" } }));
    }

    [Fact]
    public async Task A_scaling_request_takes_a_change_of_1000()
    {
        await AdmitsOnlyAsync(
            1000, change => node.Http.PutAsJsonAsync($"/v1/requests/{_name}{change}", new { GroupId = $"{_name}/web", change }, Cancel));

        var state = await node.Http.GetFromJsonAsync<JsonElement>($"{Groups}/web/state", Cancel);
        Assert.Equal(1000, state.GetProperty("group").GetProperty("desiredCapacity").GetInt32());
    }

    private static object Group(string name) => new
    {
        GroupConfiguration = new { Name = name, Cooldown = 0, MinEntities = 0 },
        LaunchConfiguration = new { Type = "launch_server", Args = new { Server = new { FlavorRef = "1", ImageRef = "i" } } },
    };

    private static object[] Policy(string name) => [new { Name = name, Type = "webhook", Change = 1, Cooldown = 0 }];

    private static async Task FillAsync(int limit, Func<int, Task<HttpResponseMessage>> add)
    {
        for (var number = 1; number < limit; number++)
            await DoneAsync(add(number));

        await AdmitsOnlyAsync(limit, add);
    }

    private static async Task AdmitsOnlyAsync(int limit, Func<int, Task<HttpResponseMessage>> send)
    {
        await DoneAsync(send(limit));

        using var beyond = await send(limit + 1);
        Assert.False(beyond.IsSuccessStatusCode, $"{limit + 1} were accepted");
    }

    private static async Task<string> DoneAsync(Task<HttpResponseMessage> sending)
    {
        using var reply = await sending;
        var body = await reply.Content.ReadAsStringAsync(Cancel);
        Assert.True(reply.IsSuccessStatusCode, $"{reply.StatusCode} {body}");
        return body;
    }

    private async Task<string> OpenSessionAsync()
    {
        var opened = await DoneAsync(PostAsync("/v1/recipes/sessions", new { LeaseMs = 600_000 }));
        return JsonElement.Parse(opened).GetProperty("session").GetString()!;
    }

    private Task<HttpResponseMessage> PostAsync(string route, object body) => node.Http.PostAsJsonAsync(route, body, Cancel);
}
