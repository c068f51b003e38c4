namespace ActorDist.Core.Recipes.Sessions;

/// <summary>A recipe client's session, kept alive by renewals.</summary>
/// <param name="Number">Its number in its group.</param>
/// <param name="Owner">A display name for the client.</param>
/// <param name="Lease">Milliseconds that it survives without a renewal.</param>
/// <param name="Renewed">The register's version when it was opened or last renewed.</param>
/// <param name="HasEnded">Whether it was closed or expired. This is final.</param>
/// <param name="Keys">The recipes that it must be evicted from when it ends.</param>
public sealed record Session(long Number, string Owner, int Lease, long Renewed, bool HasEnded, IReadOnlyList<string> Keys)
{
    /// <summary>An entry that marks <see cref="Keys"/> as incomplete. It is no real key, because no state machine has its kind.</summary>
    internal const string Unlisted = "any/*";

    /// <summary>Whether the session used more recipes than <see cref="Keys"/> lists. Its end then requires a scan for the others.</summary>
    public bool HasUnlistedKeys => Keys.Contains(Unlisted, StringComparer.Ordinal);

    /// <summary>
    /// Whether commands may use the session. One restored from another cluster has no renewal: it keeps its grants for one lease, but
    /// cannot be used.
    /// </summary>
    internal bool IsUsable => !HasEnded && Renewed != 0;
}
