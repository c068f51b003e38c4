using ActorDist.Management.Timelines;

namespace ActorDist.Agent;

/// <summary>The recent events of one application process, in the format of a node's event stream. Thread-safe.</summary>
internal sealed class AgentEvents(string node)
{
    private const int Kept = 1000;

    private readonly Lock _gate = new();
    private readonly Queue<(long Number, EventLine Line)> _events = [];
    private long _last;

    public void Record(string kind, string subject, string? detail = null)
    {
        lock (_gate)
        {
            _last++;
            var id = $"{node}.{Environment.ProcessId}.{_last}";
            _events.Enqueue((_last, new EventLine(DateTimeOffset.UtcNow, node, kind, subject, Detail: detail, Id: id)));
            if (_events.Count > Kept)
                _events.Dequeue();
        }
    }

    /// <summary>The events after a sequence number that have one of the kinds, or belong to one of those families.</summary>
    public (long Last, IReadOnlyList<EventLine> Events) Read(long after, string[] kinds)
    {
        lock (_gate)
            return (_last, [.. _events.Where(each => each.Number > after).Select(each => each.Line).Where(IsWanted)]);

        bool IsWanted(EventLine line) =>
            kinds.Contains(line.Kind, StringComparer.Ordinal) || kinds.Contains(line.Kind.Split('-')[0], StringComparer.Ordinal);
    }
}
