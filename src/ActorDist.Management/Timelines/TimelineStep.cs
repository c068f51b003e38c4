namespace ActorDist.Management.Timelines;

/// <summary>One line of a timeline.</summary>
/// <param name="At">When it first happened on any node.</param>
/// <param name="Kind">One word, such as killed, noticed, downed, coordinator or moved.</param>
/// <param name="Node">The node that it is about.</param>
/// <param name="By">The node that noticed or decided. Null if the user did it.</param>
/// <param name="Text">A sentence without a full stop.</param>
/// <param name="Moves">The request shards that the coordinator reassigned.</param>
internal sealed record TimelineStep(DateTimeOffset At, string Kind, string Node, string? By, string Text, IReadOnlyList<MovedShard> Moves)
{
    public bool IsFault => By is null;

    /// <summary>The mechanism behind the step, if it is known: phi or crash-evidence.</summary>
    public string? Mechanism { get; init; }
}

internal sealed record MovedShard(string Shard, string From, string To);

/// <summary>A kill, stop, start, pause, resume, partition or heal.</summary>
internal sealed record FaultRecord(DateTimeOffset At, string Action, IReadOnlyList<string> Nodes);

/// <summary>A row of a node's <c>/events</c>.</summary>
internal sealed record EventLine(
    DateTimeOffset Time,
    string Node,
    string Kind,
    string Subject,
    string? From = null,
    string? To = null,
    string? Detail = null,
    string? Id = null,
    EventFields? Fields = null)
{
    /// <summary>Identifies the process that recorded the event. It is the event's ID without the sequence number.</summary>
    public string? Process => Id?[..Id.LastIndexOf('.')];
}
