using ActorDist.Cluster.Events;
using ActorDist.Management.Overview.Gossip;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON responses that the dashboard draws.</summary>
internal static class WatchJson
{
    /// <summary>The report is null if the node is silent or is not a member.</summary>
    public sealed record GossipBody(GossipReport? Report);

    /// <summary>One node's own copy of a key.</summary>
    /// <param name="Node">The node's name.</param>
    /// <param name="Values">Empty if the node has no copy. Several values are siblings.</param>
    /// <param name="Clock">The entries of the vector clock, such as n1:2.</param>
    public sealed record CopyBody(string Node, IReadOnlyList<CopyValueBody> Values, IReadOnlyList<string> Clock)
    {
        /// <summary>A register's version.</summary>
        public long? Version { get; init; }

        /// <summary>The ballot in which this replica accepted a register's version.</summary>
        public string? Ballot { get; init; }

        /// <summary>The primaries of a quorum object.</summary>
        public IReadOnlyList<string>? Primaries { get; init; }

        /// <summary>The primaries for which the node keeps a quorum object as a hint.</summary>
        public IReadOnlyList<string>? HintsFor { get; init; }
    }

    /// <summary>The start of a value as text, which is null for a tombstone, and a hash of the whole value.</summary>
    public sealed record CopyValueBody(string? Text, string Hash, string? Dot);

    public sealed record TimelineBody(IReadOnlyList<TimelineStepBody> Steps);

    /// <summary>One line of the timeline. The time is in Unix milliseconds. <c>By</c> is null for an injected fault.</summary>
    public sealed record TimelineStepBody(
        long At, string Kind, string Node, string Text, IReadOnlyList<MovedShardBody> Moves, string? By, string? Mechanism);

    /// <summary>One node's own events. To get the later ones, pass <c>Last</c> as <c>after</c>.</summary>
    public sealed record LocalEventsBody(long Last, IReadOnlyList<EventRow> Events);

    public sealed record MovedShardBody(string Shard, string From, string To);
}
