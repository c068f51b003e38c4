using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using static ActorDist.Cluster.Backups.Snapshots.KeyedWriteRequest.Types;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>
/// Admits this node's quorum store and CRDT writes that have an idempotency key. The record of such a write is in a register and its effect
/// is not, but a backup must contain both or neither. So a backup waits for the running writes, and each later write waits until the backup
/// has its register snapshot and the object's old value (copy-on-write, see <see cref="StoreSnapshot"/>).
/// </summary>
internal sealed class KeyedWrites
{
    /// <summary>
    /// How long a write waits for a backup. It exceeds the lease, so that no write is rejected if the backup's coordinator crashes.
    /// </summary>
    private static readonly TimeSpan MaxWait = KeyedWriteActor.Lease + TimeSpan.FromSeconds(4);

    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, ICanTell> _coordinators = new(StringComparer.Ordinal);
    private readonly HashSet<Write> _running = [];

    /// <summary>The backups that this node coordinates, by ID.</summary>
    public ConcurrentDictionary<string, StoreSnapshot> Snapshots { get; } = new(StringComparer.Ordinal);

    /// <summary>Waits until a write may claim its idempotency key. Dispose the result after its record is complete.</summary>
    /// <returns>Null if a backup did not save the object in time.</returns>
    public async Task<IDisposable?> EnterAsync(string key)
    {
        var (began, saved) = (Stopwatch.GetTimestamp(), new List<string>());
        while (true)
        {
            KeyValuePair<string, ICanTell> backup;
            lock (_lock)
            {
                backup = _coordinators.FirstOrDefault(one => !saved.Contains(one.Key, StringComparer.Ordinal));
                if (backup.Key is null)
                {
                    var write = new Write(this);
                    _running.Add(write);
                    return write;
                }
            }

            if (await IsSavedAsync(backup.Value, new KeyedWriteRequest { Id = backup.Key, Step = Step.Save, Key = key }))
                saved.Add(backup.Key);
            else if (Stopwatch.GetElapsedTime(began) > MaxWait)
                return null;
            else
                await Task.Delay(RetryInterval);
        }
    }

    /// <summary>Completes when the writes that were admitted without asking this coordinator have ended.</summary>
    public Task WatchAsync(string backup, ICanTell coordinator)
    {
        lock (_lock)
        {
            _coordinators[backup] = coordinator;
            return Task.WhenAll(_running.Select(write => write.Task));
        }
    }

    public bool IsWatching(string backup)
    {
        lock (_lock)
            return _coordinators.ContainsKey(backup);
    }

    public void Close(string backup)
    {
        lock (_lock)
            _coordinators.Remove(backup);
    }

    private static async Task<bool> IsSavedAsync(ICanTell coordinator, KeyedWriteRequest request)
    {
        try
        {
            return (await coordinator.Ask<SnapshotReply>(request, ReplyTimeout)).Error.Length == 0;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    private sealed class Write(KeyedWrites owner) : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), IDisposable
    {
        public void Dispose()
        {
            lock (owner._lock)
                owner._running.Remove(this);
            TrySetResult();
        }
    }
}
