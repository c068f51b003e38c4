using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Runs;

/// <summary>The append-only marks from which the player draws any moment of a run. Thread-safe.</summary>
/// <param name="clock">Seconds since the start of the run. A model passes its own times to <see cref="Add"/> instead.</param>
internal sealed class Timeline(Func<double> clock)
{
    /// <summary>Bounds the memory of a run that is left open.</summary>
    public const int Capacity = 100_000;

    private readonly Lock _lock = new();
    private readonly List<Mark> _marks = [];
    private readonly Dictionary<(MarkKind, string, string?), Mark> _states = [];

    public double Now => clock();

    /// <summary>The marks after the first <paramref name="count"/>, in the order in which they were added.</summary>
    public IReadOnlyList<Mark> After(int count)
    {
        lock (_lock)
            return [.. _marks.Skip(count)];
    }

    /// <summary>Adds a mark, unless it only repeats the current state of its subject.</summary>
    public void Add(Mark mark)
    {
        lock (_lock)
        {
            if (mark.Kind is MarkKind.Process or MarkKind.Sees or MarkKind.Holds or MarkKind.Shards or MarkKind.Bar)
            {
                var (key, state) = ((mark.Kind, mark.Subject, mark.Target), mark with { At = 0 });
                if (_states.GetValueOrDefault(key) == state)
                    return;
                _states[key] = state;
            }

            if (_marks.Count < Capacity)
                _marks.Add(mark);
            else if (_marks.Count == Capacity)
                _marks.Add(new Mark(mark.At, MarkKind.Caption, "The recording is full. The rest of the run is checked but not drawn."));
        }
    }

    public void Caption(string text) => Add(new Mark(Now, MarkKind.Caption, text));

    public void Pace(double speed) => Add(new Mark(Now, MarkKind.Pace, "", Value: speed));

    public void Holds(string node, string text, string? detail = null, double? gauge = null) =>
        Add(new Mark(Now, MarkKind.Holds, node, Text: text, Detail: detail, Value: gauge));

    public void Point(string chart, string series, double value) => Add(new Mark(Now, MarkKind.Point, chart, series, Value: value));

    public void Bar(string chart, string label, double value) => Add(new Mark(Now, MarkKind.Bar, chart, label, Value: value));

    public void Reply(string list, string node, string request, string reply, bool highlight = false) =>
        Add(new Mark(Now, MarkKind.Reply, list, node, request, reply, highlight ? 1 : null));

    /// <summary>Appends rows to a sequence diagram beside the picture.</summary>
    public void Sequence(string title, IEnumerable<SequenceRow> rows) => Add(new Mark(Now, MarkKind.Sequence, title, Value: 1) { Rows = [.. rows] });

    /// <summary>Records one node's view of each of <paramref name="nodes"/>.</summary>
    public void Sees(string observer, MembersView view, IEnumerable<string> nodes)
    {
        foreach (var node in nodes)
        {
            var status = view.Member(node) is not { } member ? "removed"
                : view.Suspects(node) && !member.IsDown ? "unreachable"
                : member.Status.ToLowerInvariant();
            Add(new Mark(Now, MarkKind.Sees, observer, node, status));
        }
    }
}
