using ActorDist.Cluster.Backups;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the backup routes.</summary>
internal static class BackupJson
{
    /// <summary>The backups on one node.</summary>
    /// <param name="Backups">The finished files, oldest first.</param>
    public sealed record BackupListBody(IReadOnlyList<StoredBackup> Backups);

    /// <summary>The status of a backup.</summary>
    /// <param name="Name">The backup's name.</param>
    /// <param name="State">writing, written or failed.</param>
    /// <param name="Registers">The registers written so far.</param>
    /// <param name="Objects">The quorum store objects written so far.</param>
    /// <param name="Replicated">The CRDT entries written so far.</param>
    /// <param name="Began">The start time. Writes acknowledged before it are included. The node forgets this and the following fields when
    /// it restarts.</param>
    /// <param name="Ended">The end time. No later write is included.</param>
    /// <param name="Missing">Replicas that did not respond. Data stored only on them is missing.</param>
    /// <param name="Error">Why the backup failed.</param>
    public sealed record BackupBody(
        string Name, string State, long Registers, long Objects, long Replicated, DateTimeOffset? Began, DateTimeOffset? Ended, IReadOnlyList<string>? Missing, string? Error)
    {
        /// <summary>When the file was written.</summary>
        public DateTimeOffset? WrittenAt { get; init; }

        /// <summary>Set by PUT. If true, an earlier attempt with the same idempotency key wrote the file.</summary>
        public bool? AlreadyExisted { get; init; }

        /// <summary>Whether registers of all kinds are from one instant.</summary>
        public bool? IsSnapshot { get; init; }

        /// <summary>Whether every keyed write in the backup has its idempotency record in it.</summary>
        public bool? IsResendSafe { get; init; }
    }
}
