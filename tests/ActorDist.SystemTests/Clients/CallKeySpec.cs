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
    private RequestDelegate? _next;

    public async ValueTask InitializeAsync()
    {
        _node = await StubNode.StartAsync();
        _node.Answer = AnswerAsync;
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
    [InlineData("failed", false)]
    [InlineData("unknown", true)]
    public async Task Without_a_clock_the_key_changes_its_form_only_if_no_attempt_can_have_succeeded(string outcome, bool keepsForm)
    {
        _clock = null;
        _next = NotDone(outcome);

        await WriteAsync();

        Assert.Equal([true, keepsForm], _sent.Select(each => each.Key.Contains(".ack.", StringComparison.Ordinal)));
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

    [Fact]
    public async Task A_replaced_key_holds_back_no_acknowledgement()
    {
        _next = http =>
        {
            http.Response.Headers["Idempotency-Epoch"] = "4";
            return NotDone("failed")(http);
        };

        await WriteAsync();
        await WriteAsync();

        Assert.True(_sent.Last().LowestOpen > _sent.First().Number);
    }

    [Fact]
    public async Task If_the_clock_is_far_behind_the_client_follows_it_under_a_new_id()
    {
        _clock = 5;
        _next = NotDone("failed");

        await WriteAsync();
        await WriteAsync();

        var sent = _sent.ToArray();
        Assert.DoesNotContain(".ack.", sent[1].Key, StringComparison.Ordinal);
        Assert.True(sent[2].Number < sent[0].Number);
        Assert.NotEqual(sent[0].Key.Split('.')[3], sent[2].Key.Split('.')[3], StringComparer.Ordinal);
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

    private Task AnswerAsync(HttpContext http)
    {
        var answer = Interlocked.Exchange(ref _next, null);
        _sent.Enqueue(new Sent($"{http.Request.Headers["Idempotency-Key"]}", $"{http.Request.Headers["Idempotency-Progress"]}"));
        http.Response.Headers["Idempotency-Epoch"] = "3";
        http.Response.Headers["Idempotency-Clock"] = _clock?.ToString(CultureInfo.InvariantCulture);
        return answer?.Invoke(http) ?? Task.CompletedTask;
    }

    private sealed record Sent(string Key, string Progress)
    {
        public long Number => Part(Key, 4);

        public long LowestOpen => Part(Key, 5);
    }
}
