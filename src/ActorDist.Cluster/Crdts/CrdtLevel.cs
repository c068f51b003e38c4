namespace ActorDist.Cluster.Crdts;

/// <summary>Who must have a change before it is answered, or is asked for a value.</summary>
public enum CrdtLevel
{
    /// <summary>This node, where it is on disk.</summary>
    Local,

    /// <summary>This node and more than half of the replica set.</summary>
    Majority,

    /// <summary>Every replica, even a dead one. For state-based types, also every other reachable member.</summary>
    All,
}

/// <summary>Levels by their names.</summary>
public static class CrdtLevels
{
    /// <summary>The level of a name; local where there is none.</summary>
    /// <exception cref="CrdtRefusedException">There is no such level.</exception>
    public static CrdtLevel Parse(string? name) => name switch
    {
        null or "" or "local" => CrdtLevel.Local,
        "majority" => CrdtLevel.Majority,
        "all" => CrdtLevel.All,
        _ => throw new CrdtRefusedException(CrdtRefusal.Malformed, $"the level must be local, majority or all; it is '{name}'"),
    };
}
