using System.Runtime.InteropServices;

namespace ActorDist.Cluster.Backups;

/// <summary>A summary of a backup.</summary>
/// <param name="Cluster">The ID of the source cluster.</param>
/// <param name="Began">The start time. The backup includes writes acknowledged before it.</param>
/// <param name="Ended">The end time. The backup includes no later write.</param>
/// <param name="Registers">The number of registers of all kinds.</param>
/// <param name="Objects">The number of quorum store objects.</param>
/// <param name="Replicated">The number of CRDTs. Each part of a large set counts as one.</param>
/// <param name="Missing">The replicas that did not answer. Writes that reached only them are missing.</param>
public sealed record BackupReport(
    string Cluster, DateTimeOffset Began, DateTimeOffset Ended, long Registers, long Objects, long Replicated, IReadOnlyList<string> Missing)
{
    /// <summary>
    /// Whether registers of all kinds are from one instant. False for an offline backup of one of several replicas, and if the file, or the
    /// majority that it was read from, predates snapshots.
    /// </summary>
    public bool IsSnapshot { get; init; }

    /// <summary>
    /// Whether every keyed write in the backup has its idempotency record in it, in all stores. If not, resending a write that was made during
    /// the backup can apply it twice. It requires a snapshot, and that every member took part from start to end.
    /// </summary>
    public bool IsResendSafe { get; init; }

    /// <summary>
    /// Whether all nodes but the missing ones took part, and have every write that was acknowledged at a default level. It is known only
    /// while the backup is written.
    /// </summary>
    internal bool ToleratesMissing { get; init; }
}

/// <summary>The result of a restore.</summary>
/// <param name="Backup">A summary of the backup.</param>
/// <param name="Restored">The number of entries restored.</param>
/// <param name="Kept">The number of entries skipped because the cluster has a newer value or has deleted the key.</param>
public sealed record RestoreReport(BackupReport Backup, long Restored, long Kept)
{
    /// <summary>
    /// The keys that differ from the backup: up to 100 per kind and action, plus all with external effects. Without
    /// <see cref="RestoreOptions"/>, lists only keys whose current value was kept instead of the value in another cluster's backup.
    /// </summary>
    public IReadOnlyList<RestoreChange> Changes { get; init; } = [];

    /// <summary>How many more keys differ.</summary>
    public long Unlisted { get; init; }

    /// <summary>Whether scaling groups wait for <see cref="IBackups.FinishRestoreAsync"/>.</summary>
    internal bool HoldsGroups { get; init; }
}

/// <summary>The progress of a backup, check or restore.</summary>
/// <param name="Registers">Registers processed.</param>
/// <param name="Objects">Quorum store objects processed.</param>
/// <param name="Replicated">CRDTs processed.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct BackupProgress(long Registers, long Objects, long Replicated);
