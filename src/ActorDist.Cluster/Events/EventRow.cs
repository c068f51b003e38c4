using System.Text.Json.Serialization;
using ActorDist.Management.Commands;
using ActorDist.Management.Timelines;

namespace ActorDist.Cluster.Events;

/// <summary>An event as presented to clients.</summary>
/// <param name="Id">The node, incarnation and sequence number, such as n1.3.345.</param>
/// <param name="Node">The node that recorded it.</param>
/// <param name="Time">The node's wall-clock time.</param>
/// <param name="Lamport">The Lamport time.</param>
/// <param name="Kind">The name of the event kind.</param>
/// <param name="Subject">The affected member, shard, key or request.</param>
/// <param name="From">The source node or previous owner.</param>
/// <param name="To">The destination node or new owner.</param>
/// <param name="Detail">Details for people. Their wording may change.</param>
/// <param name="Cause">The ID of the event that caused this one.</param>
/// <param name="Fields">The facts that programs read, for the kinds that have any.</param>
internal sealed record EventRow(
    string Id,
    string Node,
    DateTimeOffset Time,
    ulong Lamport,
    string Kind,
    string Subject,
    string? From,
    string? To,
    string? Detail,
    string? Cause,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] EventFields? Fields = null)
{
    /// <summary>The row of an event.</summary>
    public static EventRow Of(in NodeEvent e) => new(
        e.Id.ToString(), e.Id.Node, e.Time, e.Lamport.Time, e.Kind.Name(), e.Subject, e.From, e.To, e.Detail,
        e.Cause.IsNone ? null : e.Cause.ToString(), e.Fields);

    /// <summary>Formats the row for display.</summary>
    public string ToText()
    {
        var way = (From, To) switch
        {
            ({ } from, { } to) => $" | {from} -> {to}",
            ({ } from, null) => $" | from {from}",
            (null, { } to) => $" | to {to}",
            _ => "",
        };
        return RowText.Of($"{Time:HH:mm:ss.fff} | {Node} | {Lamport} | {Kind} | {Subject}{way}")
            + (Detail is null ? "" : RowText.Of($" | {Detail}")) + (Cause is null ? "" : $" | because of {Cause}");
    }
}
