using System.Globalization;
using ActorDist.Verification.Staleness;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>The measured and self-reported staleness of one node's local reads.</summary>
/// <param name="Node">The node.</param>
/// <param name="Reads">Reads that it answered.</param>
/// <param name="Stale">Reads that returned an overwritten value.</param>
/// <param name="Versions">The largest lag in versions.</param>
/// <param name="Oldest">The largest measured age, counted from the overwrite.</param>
/// <param name="OldestSaid">The largest reported age.</param>
/// <param name="Unsaid">Reads without a reported age.</param>
/// <param name="Understated">The largest excess of measured over reported age, or zero.</param>
internal sealed record NodeAges(
    string Node, int Reads, int Stale, int Versions, TimeSpan Oldest, TimeSpan OldestSaid, int Unsaid, TimeSpan Understated)
{
    /// <summary>The column headers.</summary>
    public static readonly string[] Columns =
    [
        "node", "side", "reads answered", "stale", "most versions behind", "oldest, ms", "oldest reported, ms", "age not reported",
        "age understated by at most, ms",
    ];

    /// <summary>The formatted table cells.</summary>
    public IReadOnlyList<string> Cells =>
    [
        Node, TwoSides.SideOf(Node), $"{Reads}", $"{Stale}", $"{Versions}", Milliseconds(Oldest), Milliseconds(OldestSaid), $"{Unsaid}",
        Milliseconds(Understated),
    ];

    /// <summary>Pairs each read's measured age with its reported age.</summary>
    public static NodeAges Of(string node, IEnumerable<ReadStaleness> measured, IReadOnlyCollection<TimeSpan?> said)
    {
        var reads = measured.Select(read => (read.Versions, Age: TimeSpan.FromMicroseconds(read.Age / 1000.0)))
            .Zip(said, (read, age) => (read.Versions, read.Age, Said: age)).ToList();
        return new NodeAges(
            node, reads.Count, reads.Count(read => read.Versions > 0), reads.Max(read => (int?)read.Versions) ?? 0, Longest(read => read.Age),
            Longest(read => read.Said), reads.Count(read => read.Said is null), Longest(read => read.Age - read.Said));

        TimeSpan Longest(Func<(int Versions, TimeSpan Age, TimeSpan? Said), TimeSpan?> of) =>
            reads.Select(of).Append(TimeSpan.Zero).Max() ?? TimeSpan.Zero;
    }

    private static string Milliseconds(TimeSpan time) => time.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture);
}
