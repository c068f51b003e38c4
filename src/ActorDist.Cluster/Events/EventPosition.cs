using System.Globalization;

namespace ActorDist.Cluster.Events;

/// <summary>
/// A reader's last event from each node. The position is valid on every node, so a reader can resume elsewhere if its node fails. Sequence
/// numbers have no gaps, so it also shows how many events the reader missed.
/// </summary>
internal sealed class EventPosition
{
    /// <summary>The maximum length of a serialized position, in characters.</summary>
    public const int MaxText = 16 * 1024;

    /// <summary>The maximum length of a node name.</summary>
    public const int MaxName = 64;

    private readonly SortedDictionary<string, (long Incarnation, long Sequence)> _nodes = new(StringComparer.Ordinal);

    /// <summary>The highest ID read from each node whose IDs have since gone backwards. It keeps those events from repeating.</summary>
    private readonly SortedDictionary<string, EventId> _highest = new(StringComparer.Ordinal);

    /// <summary>The last event of each node, in the order of their names.</summary>
    public IEnumerable<EventId> Last => _nodes.Select(node => new EventId(node.Key, node.Value.Incarnation, node.Value.Sequence));

    /// <summary>Returns the last event read from a node, or the empty ID.</summary>
    public EventId LastOf(string node) => _nodes.TryGetValue(node, out var last) ? new EventId(node, last.Incarnation, last.Sequence) : default;

    /// <summary>Advances the position to an event.</summary>
    /// <param name="id">The event.</param>
    /// <param name="lost">The number of that node's events that were skipped.</param>
    /// <returns>False if the reader is already at or past the event.</returns>
    public bool Take(in EventId id, out long lost)
    {
        lost = 0;
        if (_nodes.TryGetValue(id.Node, out var last))
        {
            if (id.Incarnation == last.Incarnation ? id.Sequence <= last.Sequence : id.Incarnation <= HighestOf(id.Node).Incarnation)
                return false;
            lost = id.Incarnation == last.Incarnation ? id.Sequence - last.Sequence - 1 : id.Sequence - 1;
        }

        MoveTo(id);
        return true;
    }

    /// <summary>Lists the last event of each node, like <c>n1.3.345,n2.1.20</c>.</summary>
    public override string ToString() => string.Join(',', _highest.Values.Concat(Last));

    /// <summary>Parses the format of <see cref="ToString"/>. An empty string is the initial position.</summary>
    /// <exception cref="FormatException">The text is malformed or too long.</exception>
    public static EventPosition Parse(string text)
    {
        if (text.Length > MaxText)
            throw new FormatException(string.Create(CultureInfo.InvariantCulture, $"the position has {text.Length} characters; the limit is {MaxText}"));
        var position = new EventPosition();
        foreach (var part in text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (!EventId.TryParse(part, out var id))
                throw new FormatException($"'{part}' is not valid in a position; a position looks like n1.3.345,n2.1.20");
            position.MoveTo(id);
        }

        return position;
    }

    internal EventId HighestOf(string node) => _highest.TryGetValue(node, out var highest) ? highest : LastOf(node);

    /// <summary>Makes an event the last one of its node, even if its incarnation is lower.</summary>
    internal void MoveTo(in EventId id)
    {
        var highest = HighestOf(id.Node);
        if (id.Incarnation < highest.Incarnation)
            _highest[id.Node] = highest;
        else
            _highest.Remove(id.Node);
        _nodes[id.Node] = (id.Incarnation, id.Sequence);
    }
}
