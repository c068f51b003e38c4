namespace ActorDist.Cluster.Backups;

/// <summary>How a restore treats a key that differs between the backup and the cluster.</summary>
/// <param name="Key">The key, as <see cref="RestoreOptions.Keys"/> takes it.</param>
/// <param name="Action">The result for that key.</param>
/// <param name="Effects">In a dry run, the consequences outside the cluster, such as servers that would be deleted.</param>
public sealed record RestoreChange(string Key, RestoreAction Action, IReadOnlyList<string> Effects);

/// <summary>The result of a restore for one key.</summary>
public enum RestoreAction
{
    /// <summary>The cluster already has the backup's value.</summary>
    None,

    /// <summary>The key is missing or deleted, and gets the backup's value.</summary>
    Create,

    /// <summary>The backup's value replaces the current one.</summary>
    Replace,

    /// <summary>A quorum store object is merged with the current one by their clocks.</summary>
    Merge,

    /// <summary>The cluster's current value, or its deletion, stays.</summary>
    Keep,
}
