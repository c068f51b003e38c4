using ActorDist.Cluster.Health;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>Holds a node that was told to stop until the cluster can do without it.</summary>
/// <remarks>
/// A node first declares that it is stopping, and then asks its peers again. Of two nodes that do so at once, at least one therefore sees
/// the other's declaration, and goes back to waiting.
/// </remarks>
internal sealed partial class StopGate(RestartHealth health, IHostApplicationLifetime lifetime, ILogger<StopGate> log) : IDisposable
{
    /// <summary>If all nodes are told to stop at once, each must hear that before the first one leaves.</summary>
    private const int NoticeMs = 3000;

    /// <summary>A peer that pauses or restarts must not release a node that the majority needs again a moment later.</summary>
    private const int OutageMs = 30_000;

    /// <summary>If no signal follows a release within this time, the peers count on the node again.</summary>
    private const int ReleaseMs = 30_000;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly Lock _sharing = new();
    private Task<StopVerdict>? _sharedCheck;
    private volatile StopIntent _intent;
    private long _releasedUntil = long.MinValue;

    public StopIntent Intent
    {
        get
        {
            // A release is recorded before the intent is cleared, so this order of reads cannot miss both.
            var intent = _intent;
            var isReleased = Environment.TickCount64 < Volatile.Read(ref _releasedUntil);
            return isReleased || IsShuttingDown ? StopIntent.Stopping : intent;
        }
    }

    private bool IsShuttingDown => lifetime.ApplicationStopping.IsCancellationRequested;

    /// <summary>Checks once, and declares nothing. Concurrent callers share a check, because it syncs every replica's disk.</summary>
    public Task<StopVerdict> CheckAsync()
    {
        lock (_sharing)
        {
            if (_sharedCheck is not { IsCompleted: false })
                _sharedCheck = health.CheckStopAsync();
            return _sharedCheck;
        }
    }

    /// <summary>Returns once the stop is safe, or waiting is of no use. The caller is expected to stop the node in both cases.</summary>
    public async Task<StopVerdict> WaitAsync(CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation);
        try
        {
            _intent = StopIntent.Waiting;
            var verdict = await PollAsync(cancellation);
            Volatile.Write(ref _releasedUntil, Environment.TickCount64 + ReleaseMs);
            return verdict;
        }
        finally
        {
            _intent = StopIntent.None;
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    /// <summary>How long every check must give this verdict before the node is released.</summary>
    private static long HoldMs(StopKind kind) => kind switch
    {
        StopKind.Safe => NoticeMs,
        StopKind.NotHelping => OutageMs,
        _ => long.MaxValue,
    };

    private async Task<StopVerdict> PollAsync(CancellationToken cancellation)
    {
        StopVerdict? previous = null;
        var since = 0L;
        while (true)
        {
            var verdict = await health.CheckStopAsync();
            if (IsShuttingDown)
                return verdict;
            if (verdict.Kind == StopKind.Unavoidable)
            {
                _intent = StopIntent.Stopping;
                await Task.Delay(NoticeMs, cancellation);
                return verdict;
            }

            if (verdict.Kind != previous?.Kind)
                since = Environment.TickCount64;
            else if (Environment.TickCount64 - since >= HoldMs(verdict.Kind))
                return verdict;

            _intent = verdict.Kind == StopKind.Safe ? StopIntent.Stopping : StopIntent.Waiting;
            if (verdict != previous && verdict.Objection is { } objection)
                LogWait(objection);
            previous = verdict;

            // The pause is random, so that two nodes do not keep declaring and withdrawing in step.
            await Task.Delay(Random.Shared.Next(250, 750), cancellation);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "This node may not stop yet. {Objection}")]
    private partial void LogWait(string objection);
}
