using System.Runtime.InteropServices;

namespace ActorDist.Cluster.Backups;

/// <summary>What a backup holds.</summary>
/// <param name="Cluster">The cluster that it was made of.</param>
/// <param name="Began">What was acknowledged before is in it.</param>
/// <param name="Ended">Nothing in it is later.</param>
/// <param name="Registers">Registers of all kinds.</param>
/// <param name="Objects">Objects of the quorum store.</param>
/// <param name="Replicated">Replicated objects, a large set counted by its parts.</param>
/// <param name="Missing">Replicas that did not answer: what only they had is missing.</param>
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
}

/// <summary>What became of a backup that was restored.</summary>
/// <param name="Backup">The backup.</param>
/// <param name="Restored">What was taken over.</param>
/// <param name="Kept">What the cluster has in a later state, or deleted since.</param>
public sealed record RestoreReport(BackupReport Backup, long Restored, long Kept)
{
    /// <summary>
    /// The keys that differ: 100 per kind and action, and all with effects. Without <see cref="RestoreOptions"/>, only the keys that were
    /// kept in place of another cluster's.
    /// </summary>
    public IReadOnlyList<RestoreChange> Changes { get; init; } = [];

    /// <summary>How many more keys differ.</summary>
    public long Unlisted { get; init; }

    /// <summary>Whether all restored scaling groups wait for <see cref="IBackups.FinishRestoreAsync"/>.</summary>
    internal bool HoldsGroups { get; init; }
}

/// <summary>How far a backup, a check or a restore is.</summary>
/// <param name="Registers">Registers done.</param>
/// <param name="Objects">Objects of the quorum store.</param>
/// <param name="Replicated">Replicated objects.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct BackupProgress(long Registers, long Objects, long Replicated);
