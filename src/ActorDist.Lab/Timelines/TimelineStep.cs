using ActorDist.Testbed.Requests;

namespace ActorDist.Lab.Timelines;

/// <summary>One line of a timeline.</summary>
/// <param name="At">When it first happened on any node.</param>
/// <param name="Kind">One word, such as killed, noticed, downed, coordinator or moved.</param>
/// <param name="Node">The node that it is about.</param>
/// <param name="By">The node that noticed or decided. Null if the user did it.</param>
/// <param name="Text">A sentence without a full stop.</param>
/// <param name="Moves">The request shards that the coordinator reassigned.</param>
internal sealed record TimelineStep(DateTimeOffset At, string Kind, string Node, string? By, string Text, IReadOnlyList<ShardMove> Moves)
{
    public bool IsFault => By is null;
}

/// <summary>A row of a node's <c>/events</c>.</summary>
internal sealed record EventLine(
    DateTimeOffset Time, string Node, string Kind, string Subject, string? From = null, string? To = null, string? Detail = null);
