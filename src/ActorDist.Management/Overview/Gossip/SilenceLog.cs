namespace ActorDist.Management.Overview.Gossip;

/// <summary>
/// Keeps the recent silences of the other members. A detector's history does not change during a silence, so one look at any time in it
/// gives the whole rise of phi so far. No sampling is needed.
/// </summary>
internal sealed class SilenceLog(double threshold)
{
    private const int KeptSilences = 24;

    /// <summary>The curve has a point where phi passes each of these shares of the threshold.</summary>
    private static readonly double[] Levels = [1 / 256.0, 1 / 64.0, 1 / 16.0, 1 / 8.0, 1 / 4.0, 1 / 2.0, 1];

    private readonly List<(long Heartbeat, Silence Silence)> _entries = [];

    public IReadOnlyList<Silence> All => [.. _entries.Select(entry => entry.Silence)];

    /// <summary>Records that a member is silent now.</summary>
    /// <param name="node">The member.</param>
    /// <param name="heartbeat">The time of its last heartbeat on the detector's clock, which identifies the silence.</param>
    /// <param name="silentMs">The time since then.</param>
    /// <param name="now">Unix milliseconds.</param>
    /// <param name="phiAfter">Phi after a silence of so many milliseconds.</param>
    public void Observe(string node, long heartbeat, long silentMs, long now, Func<long, double> phiAfter)
    {
        var since = now - silentMs;
        var known = _entries.FindIndex(entry => entry.Heartbeat == heartbeat && IsOfNode(entry.Silence));
        if (known >= 0)
        {
            since = _entries[known].Silence.Since;
            _entries.RemoveAt(known);
        }

        // Late heartbeats on a busy machine must not push out the silences in which phi rose.
        _entries.RemoveAll(entry => IsOfNode(entry.Silence) && entry.Silence.Curve[^1].Phi < 1);
        _entries.Add((heartbeat, new Silence(node, since, since + silentMs, CurveOf(silentMs, phiAfter))));
        if (_entries.Count > KeptSilences)
            _entries.RemoveAt(0);

        bool IsOfNode(Silence silence) => string.Equals(silence.Node, node, StringComparison.Ordinal);
    }

    private List<PhiPoint> CurveOf(long silentMs, Func<long, double> phiAfter)
    {
        var phi = phiAfter(silentMs);
        List<PhiPoint> curve = [new(0, 0)];
        foreach (var level in Levels.Select(share => share * threshold).Where(level => level <= phi))
            curve.Add(new PhiPoint(TimeOf(level, silentMs, phiAfter), level));
        if (phi < threshold)
            curve.Add(new PhiPoint(silentMs, Math.Round(phi, 2)));
        return curve;
    }

    /// <summary>Finds by bisection when phi reached a level.</summary>
    private static long TimeOf(double level, long latest, Func<long, double> phiAfter)
    {
        var earliest = 0L;
        while (earliest < latest)
        {
            var middle = (earliest + latest) / 2;
            if (phiAfter(middle) >= level)
                latest = middle;
            else
                earliest = middle + 1;
        }

        return latest;
    }
}
