namespace ActorDist.Autoscale.Groups;

/// <summary>The order in which scale-in removes active servers. Servers that are still building are always removed first.</summary>
public enum DeletionOrder : byte
{
    /// <summary>The oldest first, as in Otter.</summary>
    OldestFirst,

    /// <summary>The newest first.</summary>
    NewestFirst,

    /// <summary>Servers with the oldest launch configuration first, then by age.</summary>
    OldestLaunchFirst,
}
