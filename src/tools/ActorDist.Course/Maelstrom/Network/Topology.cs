namespace ActorDist.Course.Maelstrom.Network;

/// <summary>The neighbour graphs that a workload can suggest to nodes. They do not restrict the network.</summary>
internal static class Topology
{
    private static readonly Dictionary<string, Func<int, IEnumerable<(int, int)>>> Shapes = new(StringComparer.Ordinal)
    {
        ["line"] = count => Enumerable.Range(1, Math.Max(0, count - 1)).Select(node => (node - 1, node)),
        ["grid"] = Grid,
        ["tree"] = count => Tree(count, 2),
        ["tree2"] = count => Tree(count, 2),
        ["tree3"] = count => Tree(count, 3),
        ["tree4"] = count => Tree(count, 4),
        ["total"] = count => Enumerable.Range(0, count).SelectMany(left => Enumerable.Range(left + 1, count - left - 1).Select(right => (left, right))),
    };

    /// <summary>All names.</summary>
    public static IReadOnlyCollection<string> Names => Shapes.Keys;

    /// <summary>The neighbours of each node.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> Of(string name, IReadOnlyList<string> nodes)
    {
        var neighbours = nodes.ToDictionary(node => node, _ => new List<string>(), StringComparer.Ordinal);
        foreach (var (left, right) in Shapes[name](nodes.Count))
        {
            neighbours[nodes[left]].Add(nodes[right]);
            neighbours[nodes[right]].Add(nodes[left]);
        }

        return neighbours.ToDictionary(node => node.Key, node => (IReadOnlyList<string>)node.Value, StringComparer.Ordinal);
    }

    /// <summary>A square grid, whose last row may be incomplete.</summary>
    private static IEnumerable<(int, int)> Grid(int count)
    {
        var side = (int)Math.Ceiling(Math.Sqrt(count));
        for (var node = 0; node < count; node++)
        {
            if ((node + 1) % side != 0 && node + 1 < count)
                yield return (node, node + 1);
            if (node + side < count)
                yield return (node, node + side);
        }
    }

    private static IEnumerable<(int, int)> Tree(int count, int children) =>
        Enumerable.Range(1, Math.Max(0, count - 1)).Select(node => ((node - 1) / children, node));
}
