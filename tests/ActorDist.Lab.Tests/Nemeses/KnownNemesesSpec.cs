using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using Xunit;

namespace ActorDist.Lab.Tests.Nemeses;

public sealed class KnownNemesesSpec
{
    private const ulong Root = ulong.MaxValue;
    private static readonly Machine Whole = new(Root, _ => true);

    [Fact]
    public void Every_nemesis_is_available_on_a_fully_equipped_machine() =>
        Assert.All(KnownNemeses.All, nemesis => Assert.Null(nemesis.Lacks(Whole, Worlds.Processes)));

    [Theory]
    [InlineData("full-disk", 0ul, "", "it requires root (CAP_SYS_ADMIN)")]
    [InlineData("full-disk", Root, "mke2fs", "mke2fs is not installed (Debian: e2fsprogs)")]
    [InlineData("full-disk", Root, "loop-control", "the kernel has no loop devices")]
    [InlineData("faketime", 0ul, "libfaketime", "libfaketime is not installed (Debian: faketime)")]
    public void Should_say_what_is_missing(string nemesis, ulong capabilities, string missing, string lack)
    {
        var machine = new Machine(capabilities, file => missing.Length == 0 || !file.Contains(missing, StringComparison.Ordinal));
        Assert.Equal(lack, KnownNemeses.Of(nemesis).Lacks(machine, Worlds.Processes));
    }

    [Fact]
    public void Network_namespaces_support_neither_slow_links_nor_new_machines()
    {
        string[] not = ["replace", "grow", "delay", "throttle"];
        Assert.Equal(not, KnownNemeses.All.Where(nemesis => nemesis.Lacks(Whole, Worlds.Namespaces) is not null).Select(nemesis => nemesis.Name), StringComparer.Ordinal);
    }

    [Fact]
    public void Overlapping_faults_never_remove_a_majority_or_two_disks()
    {
        var pairs = (
            from nodes in Enumerable.Range(3, 7)
            from first in KnownNemeses.All
            from second in KnownNemeses.All
            where first.MayOverlap(second, nodes)
            select (nodes, first, second)).ToList();

        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair =>
        {
            var (nodes, first, second) = pair;
            Assert.True(nodes - first.AwayOf(nodes) - second.AwayOf(nodes) > nodes / 2, $"{first.Name} and {second.Name} of {nodes}");
            Assert.False(first.LosesDisk && second.LosesDisk);
            Assert.False(first.IsOfLinks && second.IsOfLinks);
            Assert.True(second.MayOverlap(first, nodes));
        });
    }
}
