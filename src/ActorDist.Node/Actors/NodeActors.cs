namespace ActorDist.Node.Actors;

/// <summary>One node's part of the dashboard's Actors layer.</summary>
/// <param name="Actors">By type.</param>
/// <param name="Shards">The shards that run on it.</param>
/// <param name="Gaps">Sentences that say what is missing.</param>
internal sealed record NodeActors(IReadOnlyList<ActorRow> Actors, IReadOnlyList<ShardRow> Shards, IReadOnlyList<string> Gaps)
{
    /// <summary>The messages that it has received. Null if it does not count them.</summary>
    public IReadOnlyList<MessageRow>? Messages { get; init; }
}

/// <param name="Type">A type's name, or a word in brackets for something that is no actor.</param>
/// <param name="IsAkkas">Whether it belongs to Akka or to the lab.</param>
/// <param name="Count">The number of actors. Null for a word in brackets.</param>
/// <param name="Mailbox">The messages that wait in all their mailboxes.</param>
internal sealed record ActorRow(string Type, bool IsAkkas, long? Count, long? Mailbox)
{
    /// <summary>Messages received in the last second. Null if the node does not count them.</summary>
    public double? PerSecond { get; init; }

    /// <summary>Since the node started. Null if it does not count them.</summary>
    public long? Restarts { get; init; }
}

/// <summary>The messages of one type that one type of actor has sent to another, with their total so far.</summary>
internal sealed record MessageRow(string FromNode, string From, string Message, string To, long Count, double PerSecond)
{
    public bool IsFromAkka { get; init; }

    public bool IsToAkka { get; init; }

    /// <summary>Whether neither the message nor an actor at its ends is the application's.</summary>
    public bool IsAkkas { get; init; }
}

internal sealed record ShardRow(string Region, string Shard, int Entities);
