using System.Text.Json.Nodes;
using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>Which of two nodes gets the client's requests and its token.</summary>
public sealed class ClientFailoverSpec : IAsyncLifetime
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(400);

    private StubNode _first = null!;
    private StubNode _second = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _first = await StubNode.StartAsync();
        _second = await StubNode.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
    }

    [Theory]
    [InlineData("another")]
    [InlineData(null)]
    public async Task The_token_does_not_go_to_an_address_that_does_not_report_the_cluster_id(string? clusterId)
    {
        _first.Members = [_first.Address, _second.Address];
        _second.ClusterId = clusterId;
        using var client = await DiscoverAsync(Short);
        _first.Answer = StubNode.FailAsync;

        await Assert.ThrowsAsync<NotDoneException>(() => WriteWithoutKeyAsync(client, Cancellation));

        Assert.False(_second.SawToken);
        Assert.Empty(_second.Paths);
    }

    [Fact]
    public void The_token_does_not_go_to_another_machine_without_tls()
    {
        var nodes = new KnownNodes([_first.Address], hasToken: true);

        nodes.LearnMembers(new MemberList(_first.Address, JsonNode.Parse("""{"members": [{"http": "node1.example:8081"}]}""")!.AsObject()));

        Assert.Equal([_first.Address], nodes.InPreferredOrder);
    }

    [Fact]
    public async Task A_write_moves_to_a_discovered_node_of_the_same_cluster()
    {
        _first.Members = [_first.Address, _second.Address];
        using var client = await DiscoverAsync(RealCluster.Deadline);
        _first.Answer = StubNode.FailAsync;

        await WriteWithoutKeyAsync(client, Cancellation);

        Assert.Single(_second.Paths);
    }

    [Fact]
    public async Task The_client_follows_its_configured_address_to_a_restored_cluster_and_forgets_the_old_members()
    {
        _first.ClusterId = "old";
        _second.ClusterId = "old";
        _first.Members = [_first.Address, _second.Address];
        using var client = await DiscoverAsync(Short);

        _first.ClusterId = "restored";
        _first.Members = [_first.Address];
        await WriteWithoutKeyAsync(client, Cancellation);

        _first.Answer = StubNode.FailAsync;
        await Assert.ThrowsAsync<NotDoneException>(() => WriteWithoutKeyAsync(client, Cancellation));
        Assert.Empty(_second.Paths);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Writes_that_are_never_retried_still_make_the_client_switch_from_a_silent_node(bool hasOwnDeadline)
    {
        _first.Answer = StubNode.StaySilentAsync;
        var timeout = hasOwnDeadline ? RealCluster.Deadline : Short;
        using var client = new ClusterClient(new ClientOptions(_first.Address, _second.Address) { Timeout = timeout });

        for (var calls = 0; calls < 10 && _second.Paths.IsEmpty; calls++)
        {
            using var deadline = new CancellationTokenSource(hasOwnDeadline ? Short : RealCluster.Deadline);
            await Record.ExceptionAsync(() => WriteWithoutKeyAsync(client, deadline.Token));
        }

        Assert.NotEmpty(_second.Paths);
    }

    [Fact]
    public async Task Writes_get_past_a_failing_node_and_then_a_silent_one()
    {
        await using var third = await StubNode.StartAsync();
        _first.Answer = StubNode.FailAsync;
        _second.Answer = StubNode.StaySilentAsync;
        using var client = new ClusterClient(new ClientOptions(_first.Address, _second.Address, third.Address) { Timeout = 3 * Short });

        for (var calls = 0; calls < 4 && third.Paths.IsEmpty; calls++)
            await Record.ExceptionAsync(() => WriteWithoutKeyAsync(client, Cancellation));

        Assert.NotEmpty(third.Paths);
    }

    /// <summary>nginx answers 404 after a lost reply if the file of its error page is missing.</summary>
    [Fact]
    public async Task A_write_without_a_key_is_not_resent_after_the_404_of_a_proxy()
    {
        _first.ClusterId = null;
        _first.Answer = http =>
        {
            http.Response.StatusCode = 404;
            return Task.CompletedTask;
        };
        using var client = new ClusterClient(new ClientOptions(_first.Address, _second.Address));

        var failure = await Assert.ThrowsAsync<NotDoneException>(() => WriteWithoutKeyAsync(client, Cancellation));

        Assert.True(failure.MayBeDone);
        Assert.Empty(_second.Paths);
    }

    [Theory]
    [InlineData(404, false)]
    [InlineData(404, true)]
    [InlineData(200, false)]
    [InlineData(200, true)]
    [InlineData(412, false)]
    [InlineData(412, true)]
    public async Task A_reply_without_the_cluster_id_is_not_a_result(int status, bool knowsCluster)
    {
        using var client = new ClusterClient(new ClientOptions(_first.Address, _second.Address));
        if (knowsCluster)
            await client.AskAsync("cluster/members", Cancellation);

        _first.ClusterId = null;
        _first.Answer = http =>
        {
            http.Response.StatusCode = status;
            return Task.CompletedTask;
        };
        _second.Answer = http =>
        {
            http.Response.Headers.ETag = "\"7\"";
            return Task.CompletedTask;
        };

        Assert.Equal(7, (await client.Registers.GetAsync("color", Cancellation))?.Version);
    }

    [Fact]
    public async Task A_first_write_is_not_done_if_only_a_proxy_says_so()
    {
        _first.ClusterId = null;
        using var client = new ClusterClient(new ClientOptions(_first.Address));

        var failure = await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.DeleteAsync("color", Cancellation));

        Assert.Contains("not from a node", failure.Message, StringComparison.Ordinal);
        Assert.Single(_first.Paths);
    }

    [Fact]
    public async Task Streams_with_a_short_deadline_fail_over_from_a_silent_node()
    {
        _first.Answer = StubNode.StaySilentAsync;
        using var requests = new NodeRequests(new ClientOptions(_first.Address, _second.Address) { Timeout = RealCluster.Deadline });

        for (var calls = 0; calls < 10 && _second.Paths.IsEmpty; calls++)
        {
            using var deadline = new CancellationTokenSource(Short);
            var events = requests.StreamAsync("events", after: null, deadline.Token);
            await Record.ExceptionAsync(() => events.AnyAsync(deadline.Token).AsTask());
        }

        Assert.NotEmpty(_second.Paths);
    }

    [Fact]
    public async Task Long_polls_with_a_short_deadline_fail_over_from_a_silent_node()
    {
        _first.Answer = StubNode.StaySilentAsync;
        _first.AnswerAlive = StubNode.StaySilentAsync;

        await WatchBrieflyAsync(mostCalls: 20);

        Assert.NotEmpty(_second.Paths);
    }

    [Fact]
    public async Task Long_polls_with_a_short_deadline_stay_on_a_node_that_only_has_no_news()
    {
        _first.Answer = StubNode.StaySilentAsync;

        await WatchBrieflyAsync(mostCalls: 5);

        Assert.Empty(_second.Paths);
    }

    [Fact]
    [FullTier]
    public async Task A_slow_probe_does_not_move_the_client_off_a_node_that_answers_other_calls()
    {
        _first.Answer = StubNode.StaySilentAsync;
        _first.AnswerAlive = StubNode.StaySilentAsync;

        await WatchBrieflyAsync(mostCalls: 6, alsoReads: true);

        Assert.Empty(_second.Paths);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(".", 1)]
    [InlineData(".", 2)]
    [InlineData("\0", 1)]
    [InlineData("a", 9000)]
    public async Task A_name_that_a_url_cannot_carry_is_rejected_before_it_is_sent(string character, int length)
    {
        var name = string.Concat(Enumerable.Repeat(character, length));
        using var client = new ClusterClient(new ClientOptions(_first.Address));
        Func<Task>[] calls =
        [
            () => client.Registers.DeleteAsync(name, Cancellation),
            () => client.Quorum.PutAsync(name, "key", value: default, seen: null, Cancellation),
            () => client.Quorum.PutAsync("bucket", name, value: default, seen: null, Cancellation),
            () => client.Objects.CountAsync(name, cancellation: Cancellation),
            () => client.Groups.SubmitAsync(name, "web", 1, Cancellation),
            () => client.Groups.ScaleAsync("tenant", name, 1, Cancellation),
            () => client.Work.PutAsync(name, "item", cancellation: Cancellation),
        ];

        foreach (var call in calls)
            Assert.Contains("name", (await Assert.ThrowsAsync<RefusedException>(call)).Message, StringComparison.Ordinal);

        Assert.Empty(_first.Paths);
    }

    private static Task WriteWithoutKeyAsync(ClusterClient client, CancellationToken cancellation) =>
        client.Quorum.PutAsync("carts", "ada", value: default, seen: null, cancellation);

    private async Task WatchBrieflyAsync(int mostCalls, bool alsoReads = false)
    {
        using var client = new ClusterClient(new ClientOptions(_first.Address, _second.Address));

        // A cold server could take longer than the client waits for its probe.
        await client.AskAsync("cluster/members", Cancellation);
        for (var calls = 0; calls < mostCalls && _second.Paths.IsEmpty; calls++)
        {
            using var deadline = new CancellationTokenSource(Short);
            var states = client.Registers.WatchAsync("config", after: 1, deadline.Token);
            await Record.ExceptionAsync(() => states.AnyAsync(deadline.Token).AsTask());
            if (alsoReads)
                await client.AskAsync("cluster/members", Cancellation);
        }
    }

    private async Task<ClusterClient> DiscoverAsync(TimeSpan patience)
    {
        var client = new ClusterClient(new ClientOptions(_first.Address) { Token = "secret", Patience = patience });
        await client.AskAsync("cluster/members", Cancellation);
        return client;
    }
}
