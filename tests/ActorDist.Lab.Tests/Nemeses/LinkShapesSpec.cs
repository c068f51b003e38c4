using ActorDist.Harness.Nemeses.Links;
using Xunit;

namespace ActorDist.Lab.Tests.Nemeses;

public sealed class LinkShapesSpec
{
    public static TheoryData<int> Sizes => [3, 4, 5, 6, 7, 8, 9];

    [Theory]
    [MemberData(nameof(Sizes))]
    public void A_partition_leaves_a_connected_majority(int size)
    {
        var (nodes, lost) = Draw(LinkShapes.Cut, size);
        var heard = nodes.Select(node => Heard(nodes, lost, node)).ToList();

        Assert.Equal(2, heard.Select(set => string.Join(' ', set)).Distinct(StringComparer.Ordinal).Count());
        Assert.Contains(heard, set => set.Count > size / 2);
        Assert.All(lost, link => Assert.Contains((link.To, link.From), lost));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void Should_lose_one_direction_only(int size)
    {
        var (_, lost) = Draw(LinkShapes.OneWay, size);

        Assert.NotEmpty(lost);
        Assert.All(lost, link => Assert.DoesNotContain((link.To, link.From), lost));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void In_a_ring_each_node_reaches_a_different_majority(int size)
    {
        var (nodes, lost) = Draw(LinkShapes.Ring, size);
        var heard = nodes.Select(node => Heard(nodes, lost, node)).ToList();

        Assert.All(heard, set => Assert.True(set.Count > size / 2));
        // A ring of three is fully connected. In a ring of six, a node reaches five nodes, including itself.
        if (size is 5 or 7 or 8 or 9)
            Assert.Equal(size, heard.Select(set => string.Join(' ', set)).Distinct(StringComparer.Ordinal).Count());
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void In_a_bridge_one_node_reaches_both_sides(int size)
    {
        var (nodes, lost) = Draw(LinkShapes.Bridge, size);

        Assert.Single(nodes, node => Heard(nodes, lost, node).Count == size);
    }

    private static (string[] Nodes, HashSet<(string From, string To)> Lost) Draw(
        Func<IReadOnlyList<string>, Random, BrokenLinks> shape, int size)
    {
        string[] nodes = [.. Enumerable.Range(1, size).Select(number => $"n{number}")];
        return (nodes, [.. shape(nodes, new Random(size)).Faults.SelectMany(fault => fault.On(nodes))]);
    }

    private static List<string> Heard(string[] nodes, HashSet<(string From, string To)> lost, string node) =>
        [.. nodes.Where(other => !lost.Contains((other, node)))];
}
