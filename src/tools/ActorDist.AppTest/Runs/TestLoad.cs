using System.Collections.Concurrent;
using ActorDist.Lab.AppChecks;

namespace ActorDist.AppTest.Runs;

/// <summary>A steady stream of writes, each followed by a read, and bursts around the faults.</summary>
internal sealed class TestLoad : IAsyncDisposable
{
    /// <summary>During an outage, more waiting requests would only slow the recovery down.</summary>
    private const int MaxOpen = 60;

    private readonly ConcurrentDictionary<Task, bool> _open = [];
    private readonly CancellationTokenSource _steady = new();
    private readonly CancellationTokenSource _retries = new();
    private readonly CheckClient _client;
    private readonly Task _sending;

    public TestLoad(CheckClient client, int rate)
    {
        _client = client;
        _sending = SendSteadilyAsync(TimeSpan.FromSeconds(1.0 / rate));
    }

    /// <summary>Starts writes, and returns when the last has begun. Writes that are close together are in different steps.</summary>
    public async Task<List<Task<CheckStep>>> BurstAsync(int count, TimeSpan spacing)
    {
        var steps = new List<Task<CheckStep>> { Start() };
        while (steps.Count < count)
        {
            await Task.Delay(spacing, CancellationToken.None);
            steps.Add(Start());
        }

        return steps;
    }

    /// <summary>
    /// Writes to every active key through one node, and calls a fault right after that node's first acknowledgement, or after a second
    /// without one. The first comes from an entity on the node itself. Work that it has acknowledged but not finished lasts milliseconds,
    /// so a fault at a random time would almost never hit it.
    /// </summary>
    public async Task AfterReplyOfAsync(string node, Func<Task> fault)
    {
        var reply = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _client.Acknowledged += OnReply;
        for (var write = 0; write < 2 * CheckHistory.ActiveKeys; write++)
            _ = Start(node);

        await Task.WhenAny(reply.Task, Task.Delay(TimeSpan.FromSeconds(1), CancellationToken.None));
        _client.Acknowledged -= OnReply;
        await fault();

        void OnReply(string replier)
        {
            var servesHttp = _client.Nodes.Any(each => string.Equals(each.Name, node, StringComparison.Ordinal));
            if (!servesHttp || string.Equals(replier, node, StringComparison.Ordinal))
                reply.TrySetResult();
        }
    }

    /// <summary>Sends no more writes, and waits for the open ones with their retries.</summary>
    public async Task DrainAsync()
    {
        await _steady.CancelAsync();
        await _sending;
        await Task.WhenAll(_open.Keys);
    }

    /// <summary>Ends the retries too, but does not wait for the calls that are under way.</summary>
    public async ValueTask DisposeAsync()
    {
        await _retries.CancelAsync();
        await _steady.CancelAsync();
        await _sending;
    }

    private Task<CheckStep> Start(string? through = null)
    {
        foreach (var done in _open.Keys.Where(open => open.IsCompletedSuccessfully))
            _open.TryRemove(done, out _);

        var step = _client.StepAsync(_retries.Token, through);
        _open[step] = true;
        return step;
    }

    private async Task SendSteadilyAsync(TimeSpan interval)
    {
        while (!_steady.IsCancellationRequested)
        {
            if (_open.Keys.Count(open => !open.IsCompleted) < MaxOpen)
                _ = Start();
            await Task.Delay(interval, CancellationToken.None);
        }
    }
}
