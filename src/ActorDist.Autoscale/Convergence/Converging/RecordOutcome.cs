namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>The outcome of a command on a group's register.</summary>
internal enum RecordOutcome
{
    /// <summary>The command is durable on a majority of replicas.</summary>
    Done,

    /// <summary>The command was rejected because another owner has claimed the group.</summary>
    Stale,

    /// <summary>The group does not exist or has been deleted.</summary>
    Gone,

    /// <summary>The command had no effect. A retry may succeed.</summary>
    Failed,

    /// <summary>The command may have taken effect, or may still do so.</summary>
    Unknown,
}
