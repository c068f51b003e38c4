using System.Diagnostics;
using ActorDist.Cluster.Storage.Journaling;

namespace ActorDist.Cluster.Storage;

/// <summary>Gives the disk space of deleted and overwritten data back, by compacting the column families that have much of it.</summary>
/// <remarks>
/// RocksDB compacts only after many bytes are written, and deletions are small. Its own trigger for deletions does not see ours, because
/// most stores overwrite a value with a tombstone. So this compares the bytes that a scan finds with the bytes in the table files.
/// </remarks>
internal sealed class SpaceReclaimer(
    RocksDbDatabase db, Journal journal, FreeSpaceMonitor disk, NodeStorageOptions options, Action<Exception> onFailure)
{
    /// <summary>A compaction rewrites all live data, so it must free at least this share of the family.</summary>
    private const double LeastGarbageShare = 0.25;

    /// <summary>Limits the scans to 2% of one core.</summary>
    private const int RestPerScan = 50;

    /// <summary>RocksDB appends a sequence number and a type to each key.</summary>
    private const int KeySuffixBytes = 8;

    private readonly object _gate = new();
    private volatile bool _isStopping;
    private Thread? _thread;
    private TimeSpan _scanTime;

    public void Start(Func<IEnumerable<RocksDbColumnFamily>> families)
    {
        _thread = new Thread(() => Run(families)) { IsBackground = true, Name = "storage-reclaim" };
        _thread.Start();
    }

    /// <summary>Interrupts the work, and waits for its end. The database must still be open at the first call.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            if (!_isStopping)
                db.CancelCompactions();

            _isStopping = true;
            Monitor.Pulse(_gate);
        }

        if (Thread.CurrentThread != _thread)
            _thread?.Join();
    }

    private void Run(Func<IEnumerable<RocksDbColumnFamily>> families)
    {
        try
        {
            while (Rest(options.ReclaimInterval + _scanTime * RestPerScan))
            {
                _scanTime = TimeSpan.Zero;
                foreach (var family in families().Where(family => family.MayHaveGarbage))
                    Reclaim(family);
            }
        }
        catch (Exception fault) when (fault is RocksDbException or IOException or UnauthorizedAccessException)
        {
            onFailure(fault);
        }
    }

    /// <returns>False if the storage is closing.</returns>
    private bool Rest(TimeSpan time)
    {
        lock (_gate)
        {
            if (!_isStopping)
                Monitor.Wait(_gate, time);

            return !_isStopping;
        }
    }

    private void Reclaim(RocksDbColumnFamily family)
    {
        family.MayHaveGarbage = false;
        var stored = db.UncompressedTableBytes(family.Handle);
        var leastGarbage = Math.Max(options.WriteBufferSize, (long)(stored * LeastGarbageShare));
        var mostLive = stored - leastGarbage;
        if (mostLive < 0)
            return;

        var live = CountLiveBytes(family, mostLive);
        if (live > mostLive || _isStopping)
            return;

        // The new files are written before the old ones are deleted, and a full disk would stop the node.
        var needed = Math.Min(live, db.TableFilesSize(family.Handle)) + 2 * options.WriteBufferSize;
        if (!disk.HasFree(needed))
        {
            family.MayHaveGarbage = true;
            return;
        }

        journal.MoveToDatabase();
        db.Compact(family.Handle);
    }

    /// <summary>Stops counting above the limit.</summary>
    private long CountLiveBytes(RocksDbColumnFamily family, long limit)
    {
        var began = Stopwatch.GetTimestamp();
        var live = 0L;
        journal.Scan(family, from: [], (key, value) =>
        {
            live += key.Length + KeySuffixBytes + value.Length;
            return live <= limit && !_isStopping;
        });
        _scanTime += Stopwatch.GetElapsedTime(began);
        return live;
    }
}
