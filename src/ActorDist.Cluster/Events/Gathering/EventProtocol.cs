using ActorDist.Core.Clocks;

namespace ActorDist.Cluster.Events.Gathering;

/// <summary>The messages between a node that gathers events and one that has recorded some.</summary>
internal static class EventProtocol
{
    /// <summary>The maximum number of events per batch. Texts are truncated, so a batch fits easily in a frame.</summary>
    public const int MaxBatch = 256;

    /// <summary>A remote message, serialized by <see cref="EventsSerializer"/>.</summary>
    public interface IEventMessage;

    /// <summary>Requests a node's newer events. The reply is a <see cref="Batch"/>, which may be empty.</summary>
    /// <param name="Incarnation">The incarnation that <paramref name="After"/> refers to.</param>
    /// <param name="After">The sequence number of the last event received.</param>
    public sealed record Pull(long Incarnation, long After) : IEventMessage;

    /// <summary>Events of one node incarnation, in order, with the node's Lamport time when it sent them.</summary>
    public sealed record Batch(string Node, long Incarnation, LamportClock Lamport, IReadOnlyList<NodeEvent> Events) : IEventMessage;
}
