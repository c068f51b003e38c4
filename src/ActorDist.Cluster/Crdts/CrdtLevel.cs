namespace ActorDist.Cluster.Crdts;

/// <summary>Who must have a change before it is answered, or is asked for a value.</summary>
public enum CrdtLevel
{
    /// <summary>This node, where it is on disk.</summary>
    Local,

    /// <summary>More than half of the members or of the replica set, whichever is larger. This node is among them.</summary>
    Majority,

    /// <summary>All members, which must be at least a <see cref="Majority"/>.</summary>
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
