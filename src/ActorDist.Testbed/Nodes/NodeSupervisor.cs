using System.Collections.Concurrent;
using System.Diagnostics;

namespace ActorDist.Testbed.Nodes;

/// <summary>Restarts nodes that exit by themselves, as Kubernetes or systemd would, and measures how long each node is down.</summary>
internal sealed class NodeSupervisor : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(5);

    private readonly TestedCluster _cluster;
    private readonly ConcurrentDictionary<TestedNode, Record> _records = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _watching;

    public NodeSupervisor(TestedCluster cluster)
    {
        _cluster = cluster;
        _watching = WatchAsync();
    }

    /// <summary>Each node's downtime, and its exits if it had any.</summary>
    public string Summary => string.Join(", ", _cluster.Nodes.Select(node => $"{node} {RecordOf(node)}"));

    /// <summary>Restarts the nodes that have just exited, waits for all restarts, and stops supervising.</summary>
    public async ValueTask DisposeAsync()
    {
        _ended.TrySetResult();
        await _watching;
        await Task.WhenAll(_cluster.Nodes.Select(node => RecordOf(node).Restart));
    }

    private Record RecordOf(TestedNode node) => _records.GetOrAdd(node, _ => new Record());

    private async Task WatchAsync()
    {
        var sinceLastPoll = Stopwatch.StartNew();
        while (!_ended.Task.IsCompleted && !_cluster.IsDisposed)
        {
            await Task.WhenAny(_ended.Task, Task.Delay(PollInterval));
            var elapsed = sinceLastPoll.Elapsed;
            sinceLastPoll.Restart();
            foreach (var node in _cluster.Nodes.Where(node => !node.IsRunning))
            {
                var record = RecordOf(node);
                record.Downtime += elapsed;
                if (HasExited(node) && record.Restart.IsCompleted)
                    record.Restart = RestartAsync(node, record);
            }
        }
    }

    private bool HasExited(TestedNode node) =>
        !_cluster.IsDisposed && node is { IsThere: false, WasKilled: false, IsStopping: false, Starting.IsCompleted: true };

    private async Task RestartAsync(TestedNode node, Record record)
    {
        await Task.Delay(RestartDelay);
        if (!HasExited(node))
            return;
        record.Exits++;
        node.WasRestartedBySupervisor = true;
        using var timeout = new CancellationTokenSource(StartTimeout);
        try
        {
            await _cluster.RestartAsync(node, timeout.Token);
        }
        catch (Exception e)
        {
            // A start can fail because of the current fault. The node is then down, so the next poll tries again.
            record.LastFailure = e.Message.Split('\n')[0];
        }
    }

    private sealed class Record
    {
        public TimeSpan Downtime { get; set; }

        public int Exits { get; set; }

        public string? LastFailure { get; set; }

        public Task Restart { get; set; } = Task.CompletedTask;

        public override string ToString()
        {
            var failure = LastFailure is null ? "" : $"; a start failed: {LastFailure}";
            return Exits == 0 ? $"{Downtime.TotalSeconds:0} s" : $"{Downtime.TotalSeconds:0} s (restarts after an exit: {Exits}{failure})";
        }
    }
}
