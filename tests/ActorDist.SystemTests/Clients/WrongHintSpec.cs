using System.Collections.Concurrent;
using ActorDist.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client has two addresses. The first works, and names the second as the owner.</summary>
public sealed class WrongHintSpec
{
    private const string Invalid = "invalid";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(400)]
    [InlineData(401)]
    [InlineData(404)]
    [InlineData(503)]
    public async Task An_address_that_serves_no_requests_is_tried_once_and_fails_none(int status) =>
        Assert.Equal(["n1 a", "n2 b", "n1 b", "n1 c"], await AttemptsAsync(SubmitThreeAsync, status));

    [Fact]
    public async Task A_busy_owner_causes_no_resend() =>
        Assert.Equal(["n1 a", "n2 b", "n2 c"], await AttemptsAsync(SubmitThreeAsync, ownerDelay: TimeSpan.FromSeconds(1.2)));

    [Fact]
    public async Task An_invalid_request_does_not_end_the_routing_to_its_owner() =>
        Assert.Equal(["n1 a", "n2 invalid", "n1 invalid", "n2 c"], await AttemptsAsync(async client =>
        {
            await client.Groups.SubmitAsync("a", "web", 1, Cancellation);
            await Assert.ThrowsAsync<RefusedException>(() => client.Groups.SubmitAsync(Invalid, "web", 1, Cancellation));
            await client.Groups.SubmitAsync("c", "web", 1, Cancellation);
        }));

    [Fact]
    public async Task An_owner_that_the_client_only_discovered_is_not_chosen() =>
        Assert.Equal(["n1 a", "n1 b", "n1 c"], await AttemptsAsync(SubmitThreeAsync, configure: options => new([options.Nodes[0]])));

    [Fact]
    public async Task No_hint_is_followed_if_a_silent_owner_would_leave_no_time_for_a_retry() =>
        Assert.Equal(["n1 a", "n1 b", "n1 c"], await AttemptsAsync(SubmitThreeAsync, configure: options => options with { Patience = options.Timeout }));

    [Fact]
    public async Task Other_operations_stay_on_their_node() =>
        Assert.Equal(["n1 a", "n2 b", "n2 c", "n1 register"], await AttemptsAsync(async client =>
        {
            await SubmitThreeAsync(client);
            await client.Registers.GetAsync("register", cancellation: Cancellation);
        }));

    private static async Task SubmitThreeAsync(ClusterClient client)
    {
        foreach (var id in (string[])["a", "b", "c"])
            await client.Groups.SubmitAsync(id, "web", 1, Cancellation);
    }

    /// <summary>Returns the receiver and the request ID or key of each attempt.</summary>
    private static async Task<string[]> AttemptsAsync(
        Func<ClusterClient, Task> use, int ownerStatus = 200, TimeSpan ownerDelay = default, Func<ClientOptions, ClientOptions>? configure = null)
    {
        ConcurrentQueue<string> attempts = [];
        List<Uri> addresses = [];
        await using var first = await StartAsync("n1", 200, TimeSpan.Zero);
        await using var owner = await StartAsync("n2", ownerStatus, ownerDelay);
        var options = new ClientOptions(addresses);
        using var client = new ClusterClient(configure?.Invoke(options) ?? options);
        await use(client);
        return [.. attempts];

        async Task<WebApplication> StartAsync(string name, int status, TimeSpan delay)
        {
            var server = LoopbackServer.Create().Build();
            server.MapGet("/cluster/members", http => http.Response.WriteAsJsonAsync(
                new { members = addresses.Select(address => new { http = address.Authority }) }, http.RequestAborted));
            server.MapGet("/v1/registers/{id}", http => AnswerAsync(http, 404));
            server.MapPut("/v1/requests/{id}", http => AnswerAsync(http, http.Request.RouteValues["id"] is Invalid ? 400 : status));
            await server.StartAsync(Cancellation);
            addresses.Add(new Uri(server.Urls.First()));
            return server;

            Task AnswerAsync(HttpContext http, int answer)
            {
                attempts.Enqueue($"{name} {http.Request.RouteValues["id"]}");
                http.Response.StatusCode = answer;
                if (answer == 200)
                    http.Response.Headers["Shard-Hint"] = $"1 n2 {name}";
                return Task.Delay(delay, http.RequestAborted);
            }
        }
    }
}
