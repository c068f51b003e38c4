namespace ActorDist.Cluster.Engines;

/// <summary>Tells whether a sync is worth putting off for what is about to arrive: only where syncs are shared already, and never for long.</summary>
internal sealed class SyncSharing
{
    /// <summary>More changes a sync than one client brings.</summary>
    private const int Shared = 4;

    /// <summary>With so many, the sync is the smaller part of what each costs.</summary>
    private const int Enough = 64;

    private const int MostTurns = 3;
    private double _usual;
    private int _turns;

    /// <summary>Whether so many changes may wait for one more turn.</summary>
    public bool MayWait(int changes) => _usual >= Shared && changes < Enough && _turns++ < MostTurns;

    /// <summary>So many are synced together.</summary>
    public void Syncs(int changes) => (_usual, _turns) = (_usual + ((Math.Min(changes, Enough) - _usual) / 4), 0);
}
