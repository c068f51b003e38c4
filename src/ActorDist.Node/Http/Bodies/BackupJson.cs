namespace ActorDist.Node.Http;

/// <summary>The shapes of the backup routes' bodies.</summary>
public static class BackupJson
{
    /// <summary>How a backup stands.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="State">writing, written or failed.</param>
    /// <param name="Registers">Registers in it until now.</param>
    /// <param name="Objects">Objects of the quorum store.</param>
    /// <param name="Replicated">Replicated objects.</param>
    /// <param name="Began">What was acknowledged before is in it. This and what follows is told by the node that wrote it, until it is started again.</param>
    /// <param name="Ended">Nothing in it is later.</param>
    /// <param name="Missing">Replicas that did not answer: what only they had is missing.</param>
    /// <param name="Error">Why it failed.</param>
    public sealed record BackupBody(
        string Name, string State, long Registers, long Objects, long Replicated, DateTimeOffset? Began, DateTimeOffset? Ended, IReadOnlyList<string>? Missing, string? Error)
    {
        /// <summary>When the file was written.</summary>
        public DateTimeOffset? WrittenAt { get; init; }

        /// <summary>Set by PUT. If true, a file of this name already existed and no new backup was started.</summary>
        public bool? AlreadyExisted { get; init; }

        /// <summary>Whether registers of all kinds are from one instant.</summary>
        public bool? IsSnapshot { get; init; }

        /// <summary>Whether every keyed write in the backup has its idempotency record in it.</summary>
        public bool? IsResendSafe { get; init; }
    }
}
