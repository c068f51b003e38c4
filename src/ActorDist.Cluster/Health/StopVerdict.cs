namespace ActorDist.Cluster.Health;

/// <param name="Kind">The effect of stopping this node now.</param>
/// <param name="Objection">Why the stop is not safe, or null if it is.</param>
internal sealed record StopVerdict(StopKind Kind, string? Objection)
{
    public static StopVerdict Safe { get; } = new(StopKind.Safe, Objection: null);
}

internal enum StopKind
{
    /// <summary>The other replicas keep a majority.</summary>
    Safe = 0,

    /// <summary>The node is part of a working majority that needs it.</summary>
    Needed = 1,

    /// <summary>The cluster needs the node, but it cannot write, or there is no majority even with it.</summary>
    NotHelping = 2,

    /// <summary>The stop takes the majority, however long the node waits.</summary>
    Unavoidable = 3,
}
