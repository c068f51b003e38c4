using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Links;

/// <summary>The links that a fault cuts, given its chosen nodes and the others.</summary>
internal static class LinkShapes
{
    /// <summary>Partitions a minority from the majority.</summary>
    public static BrokenLinks Cut(IReadOnlyList<string> minority, IReadOnlyList<string> majority) =>
        new([new LinkFault.Partition(majority, minority)], $"partition {Sorted(majority)} / {Sorted(minority)}");

    /// <summary>Drops messages from the minority to the majority only.</summary>
    public static BrokenLinks OneWay(IReadOnlyList<string> minority, IReadOnlyList<string> majority) => new(
        [.. minority.SelectMany(from => majority.Select(to => new LinkFault.OneWay(from, to)))],
        $"messages from {Sorted(minority)} to {Sorted(majority)} are dropped");

    /// <summary>Partitions one node from the others.</summary>
    public static BrokenLinks Isolate(IReadOnlyList<string> chosen, IReadOnlyList<string> others) =>
        new([new LinkFault.Partition(chosen, others)], $"{Names.Of(chosen)} is isolated");

    /// <summary>Cuts the link between the first two nodes.</summary>
    public static BrokenLinks OneLink(IReadOnlyList<string> chosen, IReadOnlyList<string> others)
    {
        string[] drawn = [.. chosen, .. others];
        return new BrokenLinks([new LinkFault.Partition([drawn[0]], [drawn[1]])], $"the link between {drawn[0]} and {drawn[1]} is cut");
    }

    /// <summary>Partitions two groups that both still reach the first node.</summary>
    public static BrokenLinks Bridge(IReadOnlyList<string> chosen, IReadOnlyList<string> others)
    {
        string[] drawn = [.. chosen, .. others];
        var (left, right) = (drawn[1..((drawn.Length / 2) + 1)], drawn[((drawn.Length / 2) + 1)..]);
        return new BrokenLinks(
            [new LinkFault.Partition(left, right)], $"partition {Names.Of(left)} / {Names.Of(right)}, bridged by {drawn[0]}");
    }

    /// <summary>
    /// Connects each node to just enough ring neighbours for a majority, a different one per node. With five nodes, that is one on each
    /// side.
    /// </summary>
    public static BrokenLinks Ring(IReadOnlyList<string> chosen, IReadOnlyList<string> others)
    {
        string[] drawn = [.. chosen, .. others];
        var heard = ((drawn.Length / 2) + 1) / 2;
        var cuts =
            from first in Enumerable.Range(0, drawn.Length)
            from second in Enumerable.Range(first + 1, drawn.Length - first - 1)
            where Math.Min(second - first, drawn.Length - (second - first)) > heard
            select new LinkFault.Partition([drawn[first]], [drawn[second]]);
        return new BrokenLinks([.. cuts], $"each node in the ring {string.Join(", ", drawn)} reaches only its neighbours");
    }

    /// <summary>Applies a shape to the given number of random nodes.</summary>
    public static BrokenLinks Draw(Func<IReadOnlyList<string>, IReadOnlyList<string>, BrokenLinks> shape, int chosen, IReadOnlyList<string> nodes, Random random)
    {
        string[] drawn = [.. nodes];
        random.Shuffle(drawn);
        return shape(drawn[..chosen], drawn[chosen..]);
    }

    public static BrokenLinks Cut(IReadOnlyList<string> nodes, Random random) => Draw(Cut, (nodes.Count - 1) / 2, nodes, random);

    public static BrokenLinks OneWay(IReadOnlyList<string> nodes, Random random) => Draw(OneWay, (nodes.Count - 1) / 2, nodes, random);

    public static BrokenLinks Isolate(IReadOnlyList<string> nodes, Random random) => Draw(Isolate, 1, nodes, random);

    public static BrokenLinks Bridge(IReadOnlyList<string> nodes, Random random) => Draw(Bridge, 1, nodes, random);

    public static BrokenLinks Ring(IReadOnlyList<string> nodes, Random random) => Draw(Ring, 1, nodes, random);

    private static string Sorted(IEnumerable<string> nodes) => Names.Of(nodes.Order(StringComparer.Ordinal));
}
