namespace ActorDist.Cluster.Engines;

/// <summary>
/// Decides whether to delay an fsync to batch more changes. It does so only under concurrent load, and only for a few turns.
/// </summary>
internal sealed class SyncSharing
{
    /// <summary>An average of this many changes per sync indicates more than one client.</summary>
    private const int Shared = 4;

    /// <summary>At this batch size, the sync is no longer the main cost of a change.</summary>
    private const int Enough = 64;

    private const int MostTurns = 3;
    private double _usual;
    private int _turns;

    /// <summary>Whether a batch of this size may wait one more turn.</summary>
    public bool MayWait(int changes) => _usual >= Shared && changes < Enough && _turns++ < MostTurns;

    /// <summary>Adds a synced batch's size to the moving average.</summary>
    public void Syncs(int changes) => (_usual, _turns) = (_usual + ((Math.Min(changes, Enough) - _usual) / 4), 0);
}
