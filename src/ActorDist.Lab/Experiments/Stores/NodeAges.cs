using System.Globalization;
using ActorDist.Verification.Staleness;

namespace ActorDist.Lab.Experiments.Stores;

/// <summary>How old the values were that a node answered from its own copy, and how old it said they may be.</summary>
/// <param name="Node">The node.</param>
/// <param name="Reads">Reads that it answered.</param>
/// <param name="Stale">Those whose value had been replaced.</param>
/// <param name="Versions">The most times that one had been.</param>
/// <param name="Oldest">The longest time since one was replaced.</param>
/// <param name="OldestSaid">The highest age that it said.</param>
/// <param name="Unsaid">Reads of which it could not say an age.</param>
/// <param name="Understated">The most by which a value was older than it said; zero where none was.</param>
internal sealed record NodeAges(
    string Node, int Reads, int Stale, int Versions, TimeSpan Oldest, TimeSpan OldestSaid, int Unsaid, TimeSpan Understated)
{
    /// <summary>What <see cref="Cells"/> are.</summary>
    public static readonly string[] Columns =
    [
        "node", "side", "reads answered", "stale", "most versions behind", "oldest, ms", "oldest reported, ms", "age not reported",
        "age understated by at most, ms",
    ];

    /// <summary>For people.</summary>
    public IReadOnlyList<string> Cells =>
    [
        Node, TwoSides.SideOf(Node), $"{Reads}", $"{Stale}", $"{Versions}", Milliseconds(Oldest), Milliseconds(OldestSaid), $"{Unsaid}",
        Milliseconds(Understated),
    ];

    /// <summary>Puts together what was measured and what was said of the same reads.</summary>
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
