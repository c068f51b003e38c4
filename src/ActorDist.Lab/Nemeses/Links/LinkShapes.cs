using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses.Links;

/// <summary>Which links are broken, drawn by chance.</summary>
internal static class LinkShapes
{
    /// <summary>A minority and the others do not hear each other.</summary>
    public static BrokenLinks Cut(IReadOnlyList<string> nodes, Random random)
    {
        var (minority, majority) = Sides(nodes, random);
        return new BrokenLinks(
            [new LinkFault.Partition(majority, minority)], $"partition {Names.Of(majority)} / {Names.Of(minority)}");
    }

    /// <summary>The others do not hear a minority, which hears them.</summary>
    public static BrokenLinks OneWay(IReadOnlyList<string> nodes, Random random)
    {
        var (minority, majority) = Sides(nodes, random);
        return new BrokenLinks(
            [.. minority.SelectMany(from => majority.Select(to => new LinkFault.OneWay(from, to)))],
            $"messages from {Names.Of(minority)} to {Names.Of(majority)} are dropped");
    }

    /// <summary>One node and the others do not hear each other.</summary>
    public static BrokenLinks Isolate(IReadOnlyList<string> nodes, Random random)
    {
        var drawn = Shuffled(nodes, random);
        return new BrokenLinks([new LinkFault.Partition([drawn[0]], drawn[1..])], $"{drawn[0]} is isolated");
    }

    /// <summary>Two sides hear one node in common, and not each other.</summary>
    public static BrokenLinks Bridge(IReadOnlyList<string> nodes, Random random)
    {
        var drawn = Shuffled(nodes, random);
        var (left, right) = (drawn[1..((drawn.Length / 2) + 1)], drawn[((drawn.Length / 2) + 1)..]);
        return new BrokenLinks(
            [new LinkFault.Partition(left, right)], $"partition {Names.Of(left)} / {Names.Of(right)}, bridged by {drawn[0]}");
    }

    /// <summary>Each node hears as many neighbours on either side as make a majority with itself, and no two the same: of five, one.</summary>
    public static BrokenLinks Ring(IReadOnlyList<string> nodes, Random random)
    {
        var drawn = Shuffled(nodes, random);
        var heard = ((drawn.Length / 2) + 1) / 2;
        var cuts =
            from first in Enumerable.Range(0, drawn.Length)
            from second in Enumerable.Range(first + 1, drawn.Length - first - 1)
            where Math.Min(second - first, drawn.Length - (second - first)) > heard
            select new LinkFault.Partition([drawn[first]], [drawn[second]]);
        return new BrokenLinks([.. cuts], $"each node in the ring {string.Join(", ", drawn)} reaches only its neighbours");
    }

    private static (string[] Minority, string[] Majority) Sides(IReadOnlyList<string> nodes, Random random)
    {
        var drawn = Shuffled(nodes, random);
        var few = (drawn.Length - 1) / 2;
        return ([.. drawn[..few].Order(StringComparer.Ordinal)], [.. drawn[few..].Order(StringComparer.Ordinal)]);
    }

    private static string[] Shuffled(IReadOnlyList<string> nodes, Random random)
    {
        string[] drawn = [.. nodes];
        random.Shuffle(drawn);
        return drawn;
    }
}
