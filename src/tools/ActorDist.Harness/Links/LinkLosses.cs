namespace ActorDist.Harness.Links;

/// <summary>
/// Accumulates the frames that the nodes dropped and delayed. Only one end of a link may count them, and its counters are lost when it
/// exits.
/// </summary>
/// <param name="first">The baseline counters.</param>
internal sealed class LinkLosses(IEnumerable<LinkFaultReading> first)
{
    private readonly Dictionary<(string, string, string, string), LinkFaultReading> _known = first.Where(IsBetweenTwo).ToDictionary(Of);
    private long _lost;
    private long _delayed;

    /// <summary>A description of the totals so far, or null if both are zero.</summary>
    public string? InWords => (_lost, _delayed) switch
    {
        (0, 0) => null,
        (_, 0) => $"{_lost} frames were lost",
        (0, _) => $"{_delayed} frames were delayed",
        _ => $"{_lost} frames were lost and {_delayed} delayed",
    };

    /// <summary>Adds a new sample of the counters. A restarted node counts from 0 again.</summary>
    public void Look(IEnumerable<LinkFaultReading> links)
    {
        // A node's messages to itself cross no link.
        foreach (var link in links.Where(IsBetweenTwo))
        {
            var earlier = _known.GetValueOrDefault(Of(link));
            _lost += More(link.Dropped, earlier?.Dropped ?? 0);
            _delayed += More(link.Delayed, earlier?.Delayed ?? 0);
            _known[Of(link)] = link;
        }
    }

    private static (string, string, string, string) Of(LinkFaultReading link) => (link.SeenBy, link.From, link.To, link.Channel);

    private static bool IsBetweenTwo(LinkFaultReading link) => !string.Equals(link.From, link.To, StringComparison.Ordinal);

    private static long More(long now, long earlier) => now >= earlier ? now - earlier : now;
}
