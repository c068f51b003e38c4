using System.Collections.Concurrent;
using ActorDist.Client;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client has two addresses. The first works, and names the second as the owner.</summary>
public sealed class WrongHintSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(400)]
    [InlineData(401)]
    [InlineData(404)]
    [InlineData(503)]
    public async Task An_address_that_serves_no_requests_is_tried_once_and_fails_none(int status) =>
        Assert.Equal(["n1", "n2", "n1", "n1"], await SubmitThreeAsync(status, TimeSpan.Zero));

    [Fact]
    public async Task A_busy_owner_causes_no_resend() =>
        Assert.Equal(["n1", "n2", "n2"], await SubmitThreeAsync(200, TimeSpan.FromSeconds(1.2)));

    /// <summary>Returns the receiver of each attempt.</summary>
    private static async Task<string[]> SubmitThreeAsync(int ownerStatus, TimeSpan ownerDelay)
    {
        ConcurrentQueue<string> receivers = [];
        await using var first = await StartAsync("n1", 200, TimeSpan.Zero);
        await using var owner = await StartAsync("n2", ownerStatus, ownerDelay);
        using var client = new ClusterClient(new ClientOptions([new Uri(first.Urls.First()), new Uri(owner.Urls.First())]));
        foreach (var id in (string[])["a", "b", "c"])
            await client.Groups.SubmitAsync(id, "web", 1, Cancellation);
        return [.. receivers];

        async Task<WebApplication> StartAsync(string name, int status, TimeSpan delay)
        {
            var server = LoopbackServer.Create().Build();
            server.MapPut("/v1/requests/{id}", http =>
            {
                receivers.Enqueue(name);
                http.Response.StatusCode = status;
                if (status == 200)
                    http.Response.Headers["Shard-Hint"] = $"1 n2 {name}";
                return Task.Delay(delay, http.RequestAborted);
            });
            await server.StartAsync(Cancellation);
            return server;
        }
    }
}
