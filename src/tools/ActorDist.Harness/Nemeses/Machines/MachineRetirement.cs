namespace ActorDist.Harness.Nemeses.Machines;

/// <summary>How and when a node departs during a replica set change.</summary>
internal enum MachineRetirement
{
    /// <summary>The node crashes before the replica change.</summary>
    Died,

    /// <summary>The node leaves the cluster before the replica change.</summary>
    Left,

    /// <summary>The node crashes during the replica change.</summary>
    DiesMeanwhile,

    /// <summary>The node leaves the cluster after the replica change.</summary>
    LeavesAfter,
}
