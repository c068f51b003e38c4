using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Client;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The keys and reports that the client sends to a node with acknowledged keys.</summary>
public sealed class CallKeySpec : IAsyncLifetime
{
    private readonly ConcurrentQueue<Sent> _sent = [];
    private StubNode _node = null!;
    private ClusterClient _client = null!;
    private long? _clock = 1_000_000_000;
    private int _epoch = 3;
    private RequestDelegate? _next;

    public async ValueTask InitializeAsync()
    {
        _node = await StubNode.StartAsync();
        _node.Answer = AnswerAsync;
        _node.AnswerKeyQuestion = OfferAsync;
        _client = new ClusterClient(new ClientOptions(_node.Address));
        await WriteAsync();
        _sent.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task A_call_is_acknowledged_only_after_it_has_ended()
    {
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _next = _ => release.Task;
        var slow = WriteAsync();
        await Eventually.HoldsAsync(() => !_sent.IsEmpty);
        await WriteAsync();
        release.SetResult();
        await slow;
        await WriteAsync();

        var sent = _sent.ToArray();
        Assert.Equal([sent[0].Number, sent[0].Number, sent[2].Number], sent.Select(each => each.LowestOpen));
        Assert.True(_clock <= sent[0].Number && sent[0].Number < sent[1].Number && sent[1].Number < sent[2].Number);
    }

    [Fact]
    public async Task A_retry_keeps_its_key_and_reports_the_clock_of_the_last_reply()
    {
        _clock *= 1000;
        _next = NotDone("unknown");

        await WriteAsync();

        var retry = _sent.Last();
        Assert.Equal([retry.Key, retry.Key], _sent.Select(each => each.Key), StringComparer.Ordinal);
        Assert.True(Part(retry.Progress, 0) >= _clock);
        Assert.Equal(retry.Number, Part(retry.Progress, 1));
    }

    [Theory]
    [InlineData(3, null)]
    [InlineData(4, 1_000_000_000L)]
    [InlineData(3, 5L)]
    public async Task A_key_that_was_sent_never_changes(int epoch, long? clock)
    {
        _epoch = epoch;
        _clock = clock;
        _next = NotDone("failed");

        await WriteAsync();

        Assert.Equal(2, _sent.Count);
        Assert.Single(_sent.DistinctBy(each => each.Key, StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_first_write_of_a_client_has_an_acknowledged_key()
    {
        using var client = new ClusterClient(new ClientOptions(_node.Address));

        await client.Registers.DeleteAsync("color", TestContext.Current.CancellationToken);

        Assert.StartsWith("actordist-auto.3.ack.", _sent.Single().Key, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_proxy_that_forwards_only_the_data_routes_costs_one_ordinary_key()
    {
        _node.AnswerKeyQuestion = http =>
        {
            http.Response.StatusCode = 404;
            return Task.CompletedTask;
        };
        using var client = new ClusterClient(new ClientOptions(_node.Address));

        await client.Registers.DeleteAsync("color", TestContext.Current.CancellationToken);
        await client.Registers.DeleteAsync("color", TestContext.Current.CancellationToken);

        Assert.Equal(["", "3"], _sent.Select(each => each.Key.Split('.')[1]), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_retry_by_the_program_has_the_same_key_and_is_never_acknowledged()
    {
        var unknown = await LoseOutcomeAsync();
        await WriteAsync();

        Assert.True(await unknown.RetryAsync(WriteAsync));
        await WriteAsync();

        var sent = _sent.ToArray();
        Assert.Equal(sent[0].Key, sent[2].Key);
        Assert.Equal(sent[0].Number, Part(sent[2].Progress, 1));
        Assert.NotEqual(sent[0].Client, sent[1].Client, StringComparer.Ordinal);
        Assert.Equal(sent[1].Client, sent[3].Client);
        Assert.Equal(sent[3].Number, sent[3].LowestOpen);
    }

    [Fact]
    public async Task A_failed_retry_by_the_program_leaves_the_outcome_unknown_and_can_be_retried()
    {
        var unknown = await LoseOutcomeAsync();
        _next = NotDone("failed");

        var again = await Assert.ThrowsAsync<NotDoneException>(() => unknown.RetryAsync(WriteAsync));
        await again.RetryAsync(WriteAsync);

        Assert.True(again.MayBeDone);
        Assert.Single(_sent.DistinctBy(each => each.Key, StringComparer.Ordinal));
    }

    /// <summary>A proxy may have sent another copy, and lost its reply.</summary>
    [Fact]
    public async Task A_retry_by_the_program_keeps_the_key_after_a_failure_too()
    {
        using var client = new ClusterClient(new ClientOptions(_node.Address) { Patience = TimeSpan.Zero });
        _next = NotDone("failed");
        var failure = await Assert.ThrowsAsync<NotDoneException>(DeleteAsync);

        await failure.RetryAsync(DeleteAsync);

        Assert.Equal(2, _sent.Count);
        Assert.Single(_sent.DistinctBy(each => each.Key, StringComparer.Ordinal));

        Task<bool> DeleteAsync() => client.Registers.DeleteAsync("color", TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_retry_by_the_program_does_not_send_a_different_write()
    {
        var unknown = await LoseOutcomeAsync();

        await Assert.ThrowsAsync<InvalidOperationException>(
            () => unknown.RetryAsync(() => _client.Registers.DeleteAsync("size", TestContext.Current.CancellationToken)));

        Assert.Single(_sent);
    }

    [SimulatedFact]
    [FullTier]
    public async Task An_idle_client_asks_for_the_epoch_before_it_chooses_a_key()
    {
        _epoch = 50;
        await Task.Delay(TimeSpan.FromSeconds(31), TestContext.Current.CancellationToken);

        await WriteAsync();

        Assert.Equal(50, Part(_sent.Single().Key, 1));
    }

    [SimulatedFact(MaxSimulatedMinutes = 13 * 60)]
    [FullTier]
    public async Task A_key_without_an_epoch_cannot_be_retried_after_twelve_hours()
    {
        _node.AnswerKeyQuestion = _ => Task.CompletedTask;
        var unknown = await LoseOutcomeAsync();
        Assert.True(unknown.CanRetry);

        await Task.Delay(TimeSpan.FromHours(12.1), TestContext.Current.CancellationToken);

        Assert.False(unknown.CanRetry);
    }

    [Fact]
    public async Task A_write_without_a_key_that_may_be_done_cannot_be_retried()
    {
        using var requests = new NodeRequests(new ClientOptions(_node.Address));
        var call = Call.Delete("unkeyed") with { Repetition = Repetition.Never };
        _next = NotDone("unknown");
        var unknown = await Assert.ThrowsAsync<NotDoneException>(SendAsync);

        Assert.False(unknown.CanRetry);
        await Assert.ThrowsAsync<InvalidOperationException>(() => unknown.RetryAsync(SendAsync));
        Assert.Single(_sent);

        Task<Reply> SendAsync() => requests.SendAsync(call, TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_retry_does_not_acknowledge_an_earlier_call_that_is_open()
    {
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _next = _ => release.Task;
        var slow = WriteAsync();
        await Eventually.HoldsAsync(() => !_sent.IsEmpty);
        _next = NotDone("unknown");
        await WriteAsync();
        release.SetResult();
        await slow;

        Assert.Equal(_sent.First().Number, Part(_sent.Last().Progress, 1));
    }

    [Fact]
    public async Task A_long_wait_takes_no_number()
    {
        var wait = new JsonObject { ["waitMs"] = 1000 };

        await _client.DoAsync(HttpMethod.Post, "v1/recipes/queue/jobs/take", wait, TestContext.Current.CancellationToken);

        Assert.DoesNotContain(".ack.", _sent.Single().Key, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    public async Task A_call_whose_epoch_is_rejected_ends_at_once_and_the_next_has_the_new_epoch(int epoch)
    {
        _epoch = epoch;
        _next = NotDone("failed");

        var failure = await Assert.ThrowsAsync<NotDoneException>(WriteAsync);
        await WriteAsync();

        Assert.False(failure.MayBeDone);
        Assert.Equal([3, epoch], _sent.Select(each => Part(each.Key, 1)));
    }

    [Fact]
    public async Task If_the_clock_is_far_behind_the_client_follows_it_under_a_new_id()
    {
        _clock = 5;
        _next = NotDone("failed");

        await WriteAsync();
        await WriteAsync();

        var sent = _sent.ToArray();
        Assert.True(sent[2].Number < sent[0].Number);
        Assert.NotEqual(sent[0].Client, sent[2].Client, StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_large_upload_takes_no_number()
    {
        var body = new JsonObject { ["value"] = new string('v', 20_000) };

        await _client.DoAsync(HttpMethod.Post, "v1/registers/color/cas", body, TestContext.Current.CancellationToken);

        Assert.StartsWith("actordist-auto.3.", _sent.Single().Key, StringComparison.Ordinal);
        Assert.DoesNotContain(".ack.", _sent.Single().Key, StringComparison.Ordinal);
    }

    private static long Part(string text, int index) => long.Parse(text.Split('.')[index], CultureInfo.InvariantCulture);

    private static RequestDelegate NotDone(string outcome) => http =>
    {
        http.Response.StatusCode = 503;
        return http.Response.WriteAsync($$"""{"outcome":"{{outcome}}","error":"test"}""", http.RequestAborted);
    };

    private Task<bool> WriteAsync() => _client.Registers.DeleteAsync("color", TestContext.Current.CancellationToken);

    private async Task AnswerAsync(HttpContext http)
    {
        var answer = Interlocked.Exchange(ref _next, null);
        _sent.Enqueue(new Sent($"{http.Request.Headers["Idempotency-Key"]}", $"{http.Request.Headers["Idempotency-Progress"]}"));
        await OfferAsync(http);
        if (answer is not null)
            await answer(http);
    }

    private Task OfferAsync(HttpContext http)
    {
        http.Response.Headers["Idempotency-Epoch"] = _epoch.ToString(CultureInfo.InvariantCulture);
        http.Response.Headers["Idempotency-Clock"] = _clock?.ToString(CultureInfo.InvariantCulture);
        return Task.CompletedTask;
    }

    /// <summary>Makes a write whose only attempt ends as unknown.</summary>
    private Task<NotDoneException> LoseOutcomeAsync()
    {
        _client.Dispose();
        _client = new ClusterClient(new ClientOptions(_node.Address) { Patience = TimeSpan.Zero });
        _next = NotDone("unknown");
        return Assert.ThrowsAsync<NotDoneException>(WriteAsync);
    }

    private sealed record Sent(string Key, string Progress)
    {
        public string Client => Key.Split('.')[3];

        public long Number => Part(Key, 4);

        public long LowestOpen => Part(Key, 5);
    }
}
