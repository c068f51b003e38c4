using System.Runtime.InteropServices;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Workloads.Logs.LogInput,
    ActorDist.Verification.Workloads.Logs.LogOutput>;

namespace ActorDist.Verification.Workloads.Logs;

/// <summary>The known offset of each message, and the operation that first reported it.</summary>
internal sealed class LogPlaces
{
    private readonly Dictionary<string, SortedList<long, (LogEntry Entry, Operation By)>> _logs = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Key, long Value), long> _offsetOf = [];

    /// <summary>Records a message's offset. Returns a conflicting earlier report, or null.</summary>
    public (LogEntry Entry, Operation By)? Add(LogEntry entry, Operation by)
    {
        ref var log = ref CollectionsMarshal.GetValueRefOrAddDefault(_logs, entry.Key, out _);
        log ??= [];
        if (log.TryGetValue(entry.Offset, out var other))
            return other.Entry == entry ? null : other;
        if (_offsetOf.TryGetValue((entry.Key, entry.Value), out var offset))
            return log[offset];
        log.Add(entry.Offset, (entry, by));
        _offsetOf.Add((entry.Key, entry.Value), entry.Offset);
        return null;
    }

    /// <summary>The first known message between two offsets, or null.</summary>
    public (LogEntry Entry, Operation By)? Between(string key, long after, long before)
    {
        var log = _logs[key];
        var next = log.IndexOfKey(after) + 1;
        return next < log.Count && log.GetKeyAtIndex(next) < before ? log.GetValueAtIndex(next) : null;
    }

    /// <summary>All known messages up to an offset.</summary>
    public IEnumerable<(LogEntry Entry, Operation By)> UpTo(string key, long last) => _logs[key].Values.TakeWhile(each => each.Entry.Offset <= last);
}
