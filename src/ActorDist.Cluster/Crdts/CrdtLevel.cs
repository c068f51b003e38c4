namespace ActorDist.Cluster.Crdts;

/// <summary>The consistency level: which nodes must confirm an update or answer a read.</summary>
public enum CrdtLevel
{
    /// <summary>Only this node. An update is on its disk before the reply.</summary>
    Local,

    /// <summary>This node and more than half of the replica set.</summary>
    Majority,

    /// <summary>Every replica, even a dead one. For state-based types, also every other reachable member.</summary>
    All,
}

/// <summary>Parses consistency levels.</summary>
internal static class CrdtLevels
{
    /// <summary>Parses a level. A null or empty name means majority.</summary>
    /// <exception cref="CrdtRefusedException">There is no such level.</exception>
    public static CrdtLevel Parse(string? name) => name switch
    {
        "local" => CrdtLevel.Local,
        null or "" or "majority" => CrdtLevel.Majority,
        "all" => CrdtLevel.All,
        _ => throw new CrdtRefusedException(CrdtRefusal.Malformed, $"the level must be local, majority or all; it is '{name}'"),
    };
}
