using System.Collections.Concurrent;
using ActorDist.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>Three servers have one shard. The client prefers n1, which names n2 as the owner.</summary>
public sealed class WrongHintSpec : IAsyncLifetime
{
    private const int BrokenConnection = 0;

    private static readonly string[] Names = ["n1", "n2", "n3"];

    private readonly Dictionary<string, WebApplication> _servers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _failures = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _receivers = [];
    private ClusterClient _client = null!;
    private string _owner = "n2";
    private TimeSpan _delay;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ClientOptions Options => new([.. Names.Select(AddressOf)]);

    public async ValueTask InitializeAsync()
    {
        foreach (var name in Names)
            await StartAsync(name);
        _client = new ClusterClient(Options);
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        foreach (var server in _servers.Values)
            await server.DisposeAsync();
    }

    [Theory]
    [InlineData(BrokenConnection)]
    [InlineData(404)]
    public async Task An_address_that_has_not_given_its_name_gets_no_request(int status)
    {
        (_failures["n2"], _owner) = (status, "n3");

        await AwaitRoutingAsync();

        Assert.DoesNotContain("n2", _receivers, StringComparer.Ordinal);
    }

    [Theory]
    [FullTier]
    [InlineData(BrokenConnection)]
    [InlineData(400)]
    [InlineData(401)]
    [InlineData(404)]
    [InlineData(503)]
    public async Task A_failed_owner_is_tried_once_and_fails_no_request_and_is_used_again_after_it_recovers(int status)
    {
        await AwaitRoutingAsync();

        _failures["n2"] = status;
        Assert.Equal(("n2 n1", "n1"), (await SubmitAsync(), await SubmitAsync()));

        _failures.Clear();
        await AwaitRoutingAsync();
    }

    [Fact]
    [FullTier]
    public async Task A_lost_reply_from_the_owner_makes_the_outcome_unknown()
    {
        Reconnect(Options with { Timeout = TimeSpan.FromSeconds(2), Patience = TimeSpan.FromSeconds(4) });
        await AwaitRoutingAsync();

        (_failures["n1"], _failures["n2"], _failures["n3"]) = (503, BrokenConnection, 503);

        Assert.True((await Assert.ThrowsAsync<NotDoneException>(SubmitAsync)).MayBeDone);
    }

    [Fact]
    public async Task A_stale_hint_is_followed_once()
    {
        await AwaitRoutingAsync();

        _owner = "n1";

        Assert.Equal(("n2", "n1"), (await SubmitAsync(), await SubmitAsync()));
    }

    [Fact]
    [FullTier]
    public async Task A_busy_owner_causes_no_resend()
    {
        await AwaitRoutingAsync();

        _delay = TimeSpan.FromSeconds(1.2);

        Assert.Equal(("n2", "n2"), (await SubmitAsync(), await SubmitAsync()));
    }

    [Fact]
    [FullTier]
    public async Task An_invalid_request_does_not_end_the_routing_to_its_owner()
    {
        await AwaitRoutingAsync();

        (_failures["n1"], _failures["n2"]) = (400, 400);
        await Assert.ThrowsAsync<RefusedException>(SubmitAsync);

        _failures.Clear();
        await AwaitRoutingAsync();
    }

    [Fact]
    public Task An_owner_that_the_client_only_discovered_is_not_chosen() => AssertNoRoutingAsync(new ClientOptions(AddressOf("n1")));

    [Fact]
    public Task No_hint_is_followed_if_a_silent_owner_would_leave_no_time_for_a_retry() =>
        AssertNoRoutingAsync(Options with { Patience = Options.Timeout });

    [Fact]
    public async Task A_register_read_is_not_routed_to_the_owner_of_scaling_requests()
    {
        await AwaitRoutingAsync();
        _receivers.Clear();

        await _client.Registers.GetAsync("register", cancellation: Cancellation);

        Assert.Equal("n1", Assert.Single(_receivers));
    }

    private async Task AssertNoRoutingAsync(ClientOptions options)
    {
        Reconnect(options);
        // A probe takes about as long as one request.
        for (var sent = 0; sent < 200; sent++)
            Assert.Equal("n1", await SubmitAsync());
    }

    private Task AwaitRoutingAsync() => Eventually.HoldsAsync(async () => _owner.Equals(await SubmitAsync(), StringComparison.Ordinal));

    /// <summary>Returns the receiver of each attempt.</summary>
    private async Task<string> SubmitAsync()
    {
        var earlier = _receivers.Count;
        await _client.Groups.SubmitAsync($"order-{earlier}", "web", 1, Cancellation);
        return string.Join(' ', _receivers.Skip(earlier));
    }

    private void Reconnect(ClientOptions options)
    {
        _client.Dispose();
        _client = new ClusterClient(options);
    }

    private Uri AddressOf(string name) => new(_servers[name].Urls.First());

    private Task StartAsync(string name)
    {
        var server = _servers[name] = LoopbackServer.Create().Build();
        server.Use((http, next) =>
        {
            http.Response.Headers["Cluster-Id"] = "ours";
            return next(http);
        });
        server.MapGet("/cluster/members", http =>
        {
            if (_failures.TryGetValue(name, out var status))
                return FailAsync(http, name, status);
            var members = Names.Select(each => new { node = $"akka-{each}", name = each, http = AddressOf(each).Authority });
            return http.Response.WriteAsJsonAsync(new { selfNode = $"akka-{name}", members }, http.RequestAborted);
        });
        server.MapGet("/v1/registers/{key}", http =>
        {
            _receivers.Enqueue(name);
            http.Response.StatusCode = 404;
            return Task.CompletedTask;
        });
        server.MapPut("/v1/requests/{id}", http =>
        {
            _receivers.Enqueue(name);
            if (_failures.TryGetValue(name, out var status))
                return FailAsync(http, name, status);
            http.Response.Headers["Shard-Hint"] = $"1 {_owner} {name}";
            return Task.Delay(_delay, http.RequestAborted);
        });
        return server.StartAsync(Cancellation);
    }

    /// <summary>After one broken connection the server rejects requests, like a node that has restarted.</summary>
    private Task FailAsync(HttpContext http, string name, int status)
    {
        if (status == BrokenConnection)
        {
            _failures.TryUpdate(name, 503, BrokenConnection);
            http.Abort();
            return Task.CompletedTask;
        }

        http.Response.StatusCode = status;
        return http.Response.WriteAsJsonAsync(new { outcome = "failed" }, http.RequestAborted);
    }
}
