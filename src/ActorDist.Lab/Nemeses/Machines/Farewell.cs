namespace ActorDist.Lab.Nemeses.Machines;

/// <summary>How and when a node departs during a replica set change.</summary>
internal enum Farewell
{
    /// <summary>It dies; the change follows.</summary>
    Died,

    /// <summary>It leaves the cluster; the change follows.</summary>
    Left,

    /// <summary>It dies while the change is under way.</summary>
    DiesMeanwhile,

    /// <summary>It leaves the cluster when the change is done.</summary>
    LeavesAfter,
}
