using System.Diagnostics;

namespace ActorDist.Coordination;

/// <summary>The holder's view of a lock session. Once it has ended, no late renewal revives it.</summary>
internal sealed class LeaseSession
{
    private readonly TaskCompletionSource<string> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private readonly TimeSpan _validity;
    private long _renewedAt;

    public LeaseSession(string id, TimeSpan validity, long openedAt)
    {
        (Id, _validity, _renewedAt) = (id, validity, openedAt);
        _ = ExpireAsync();
    }

    public string Id { get; }

    /// <summary>True if its lease must stay taken after the actor system has ended, as the resolver's does to keep the other side out.</summary>
    public bool OutlivesActors { get; set; }

    public TimeSpan SinceRenewal => Stopwatch.GetElapsedTime(Volatile.Read(ref _renewedAt));

    /// <summary>Completes with the reason.</summary>
    public Task<string> Ended => _ended.Task;

    /// <summary>Reads the clock, because timers fire late after a pause.</summary>
    public bool IsLive => Remaining > TimeSpan.Zero;

    private TimeSpan Remaining
    {
        get
        {
            lock (_lock)
                return Ended.IsCompleted ? TimeSpan.Zero : _validity - Stopwatch.GetElapsedTime(_renewedAt);
        }
    }

    /// <summary>A renewal counts from before it was sent. The cluster starts counting later.</summary>
    public void Renewed(long sentAt)
    {
        lock (_lock)
        {
            if (IsLive)
                _renewedAt = Math.Max(_renewedAt, sentAt);
        }
    }

    public void End(string reason) => _ended.TrySetResult(reason);

    private async Task ExpireAsync()
    {
        // Timers round down to milliseconds.
        while (Remaining is { Ticks: > 0 } left)
            await ((Task)Ended).WaitAsync(left + TimeSpan.FromMilliseconds(1)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        End("it could not be renewed within heartbeat-timeout");
    }
}
