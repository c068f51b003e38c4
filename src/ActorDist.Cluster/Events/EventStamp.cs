using System.Globalization;
using ActorDist.Core.Clocks;

namespace ActorDist.Cluster.Events;

/// <summary>
/// An event's ID and Lamport time. Messages carry it so that resulting events can name their cause and be ordered after it.
/// </summary>
internal readonly record struct EventStamp(EventId Id, LamportClock Time)
{
    /// <summary>Whether nothing was recorded.</summary>
    public bool IsNone => Id.IsNone;

    /// <summary>Formats the stamp like <c>n1.3.345@678</c>. The empty stamp gives an empty string.</summary>
    public override string ToString() => IsNone ? "" : $"{Id}@{Time}";

    /// <summary>
    /// Parses the format of <see cref="ToString"/>. Invalid text gives the empty stamp, because stamps are only diagnostic.
    /// </summary>
    public static EventStamp Parse(string text)
    {
        var at = text.IndexOf('@', StringComparison.Ordinal);
        return at > 0
            && EventId.TryParse(text[..at], out var id)
            && long.TryParse(text.AsSpan(at + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var time)
            && time < long.MaxValue
            ? new EventStamp(id, new LamportClock((ulong)time))
            : default;
    }
}
