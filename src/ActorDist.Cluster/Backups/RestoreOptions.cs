namespace ActorDist.Cluster.Backups;

/// <summary>
/// Selects what a restore changes. A key starts with its kind: <c>register/town</c>, <c>queue/orders</c>, <c>quorum/cart/alice</c>,
/// <c>crdt/pncounter/likes</c>. Without keys and prefixes the whole backup is restored.
/// </summary>
/// <remarks>
/// Only registers, counters, queues, work queues and quorum store objects are undeleted or overwritten. Replacing a lock would give it two
/// holders, and a CRDT cannot go back to an earlier state.
/// </remarks>
public sealed record RestoreOptions
{
    /// <summary>Restores these keys, even if they were deleted after the backup. Each must be in the backup.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>Like <see cref="Keys"/>, for every key that starts with one of these.</summary>
    public IReadOnlyList<string> Prefixes { get; init; } = [];

    /// <summary>Also replaces values that changed after the backup. Keys that the backup lacks are not deleted.</summary>
    public bool Overwrite { get; init; }

    /// <summary>Reports the changes without making them.</summary>
    public bool DryRun { get; init; }

    internal bool IsSelective => Keys.Count + Prefixes.Count > 0;

    /// <summary>Whether each key is read before it is written, so that the changes can be listed.</summary>
    internal bool Compares => IsSelective || Overwrite || DryRun;

    internal bool Selects(string key) => !IsSelective || Matches(key).Any();

    internal IEnumerable<string> Matches(string key) => Keys.Where(one => string.Equals(one, key, StringComparison.Ordinal))
        .Concat(Prefixes.Where(prefix => key.StartsWith(prefix, StringComparison.Ordinal)));

    internal bool Replaces(bool exists) => Overwrite || (IsSelective && !exists);
}
