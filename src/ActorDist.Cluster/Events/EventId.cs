using System.Globalization;

namespace ActorDist.Cluster.Events;

/// <summary>The unique ID of an event.</summary>
/// <param name="Node">The node that recorded it.</param>
/// <param name="Incarnation">The node's incarnation, which differs after each restart.</param>
/// <param name="Sequence">The event's number within the incarnation, from 1 and without gaps.</param>
internal readonly record struct EventId(string Node, long Incarnation, long Sequence)
{
    /// <summary>Whether this is the empty ID.</summary>
    public bool IsNone => Sequence == 0;

    /// <summary>Formats the ID like <c>n1.3.345</c>. The empty ID gives an empty string.</summary>
    public override string ToString() =>
        IsNone ? "" : string.Create(CultureInfo.InvariantCulture, $"{Node}.{Incarnation}.{Sequence}");

    /// <summary>Parses the format of <see cref="ToString"/>.</summary>
    public static bool TryParse(string text, out EventId id)
    {
        id = default;
        var parts = text.Split('.');
        if (parts is not [{ Length: > 0 and <= EventPosition.MaxName } node, var incarnation, var sequence]
            || !long.TryParse(incarnation, NumberStyles.None, CultureInfo.InvariantCulture, out var start)
            || !long.TryParse(sequence, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || number == 0)
        {
            return false;
        }

        id = new EventId(node, start, number);
        return true;
    }
}
