using System.Text.Json;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>A fault or an operator action in a simulated cluster.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="At">Seconds after the workloads start.</param>
/// <param name="For">Its duration in seconds.</param>
/// <param name="Nodes">The affected nodes. For a partition, one side.</param>
/// <param name="Amount">Seconds of delay, of each pause or of clock error, for the kinds that have one.</param>
internal sealed record ScheduledFault(ClusterFault Kind, double At, double For, IReadOnlyList<string> Nodes, double Amount = 0)
{
    internal string KindName => JsonNamingPolicy.KebabCaseLower.ConvertName($"{Kind}");

    public override string ToString() =>
        $"at {At:0.0} s for {For:0.0} s: {KindName} {string.Join(',', Nodes)}"
        + (Amount == 0 ? "" : $" by {Amount:0.###} s");
}

internal enum ClusterFault
{
    Partition,
    OneWayPartition,
    Delay,
    Pause,
    Kill,
    Stop,
    PowerLoss,
    FullDisk,
    SlowDisk,
    ClockStep,

    /// <summary>Short pauses of one random node after another, too short for a failover.</summary>
    Stutter,

    /// <summary>The operator removes a replica, and adds it again later.</summary>
    RemoveReplica,

    /// <summary>The operator starts to remove a replica, and cancels the change.</summary>
    CancelChange,

    /// <summary>A disk is lost for good, and the operator replaces the replica.</summary>
    LoseDisk,

    /// <summary>A disk is lost for good, and the operator first asks to remove a healthy replica by mistake.</summary>
    RemoveWrongReplica,

    /// <summary>The operator replaces machines one after another by empty ones, whose clocks may be wrong.</summary>
    ReplaceMachines,

    /// <summary>The operator takes a backup. After the run, all disks are lost and the backup is restored to a new cluster.</summary>
    Backup,

    /// <summary>The operator takes a backup, and later restores it to the running cluster by mistake. That must change nothing.</summary>
    Restore,
}
