using ActorDist.Core.Clocks;
using ActorDist.Management.Timelines;

namespace ActorDist.Cluster.Events;

/// <summary>An event recorded by a node.</summary>
/// <param name="Id">The unique ID.</param>
/// <param name="Kind">The event kind.</param>
/// <param name="Time">The node's wall-clock time, which may be inaccurate.</param>
/// <param name="Lamport">The Lamport time, always greater than that of the cause.</param>
/// <param name="Subject">The affected item, as documented for each kind.</param>
/// <param name="From">The source node or previous owner.</param>
/// <param name="To">The destination node or new owner.</param>
/// <param name="Detail">Details for people. Programs read <see cref="Fields"/>.</param>
/// <param name="Cause">The event that caused this one, if any.</param>
internal readonly record struct NodeEvent(
    EventId Id,
    EventKind Kind,
    DateTimeOffset Time,
    LamportClock Lamport,
    string Subject,
    string? From,
    string? To,
    string? Detail,
    EventId Cause)
{
    /// <summary>Subjects and details are truncated to this many characters.</summary>
    public const int MaxText = 200;

    public EventFields? Fields { get; init; }

    /// <summary>Truncates a text to <see cref="MaxText"/>.</summary>
    public static string Cut(string text) => text.Length <= MaxText ? text : $"{text.AsSpan(0, MaxText - 1)}…";
}
