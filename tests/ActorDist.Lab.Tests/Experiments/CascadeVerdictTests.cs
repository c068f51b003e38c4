using ActorDist.Lab.Demo;
using ActorDist.Lab.Experiments.Overload;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class CascadeVerdictTests
{
    private static readonly LoadClimb Protected = Climb(goodput: 800), Collapsed = Climb(goodput: 50, rejected: 0);

    [Fact]
    public void It_holds_if_only_the_protected_nodes_keep_serving()
    {
        var finding = CascadeVerdict.Of(Protected, Collapsed);

        Assert.Equal(Verdict.Held, finding.Verdict);
        Assert.Equal([1000L, 300, 80, 400, 250, 5], CascadeVerdict.Figures.Select(name => finding.Counts[name]));
    }

    [Fact]
    public void Collapse_slow_answers_no_recovery_and_growing_memory_are_violations() => Assert.All(
        [Collapsed, Climb(800, p99Ms: 4000), Protected with { After = new(500, 300, 200, 400) }, Protected with { ResidentMiB = (200, 600) }],
        on => Assert.Equal(Verdict.Violated, CascadeVerdict.Of(on, Collapsed).Verdict));

    [Fact]
    public void The_median_does_not_hide_a_dead_window() => Assert.Equal(
        Verdict.Violated, CascadeVerdict.Of(Protected with { Windows = [.. Protected.Windows.SkipLast(1), new(3000, 0, 3000, null)] }, Collapsed).Verdict);

    [Fact]
    public void Without_an_overload_it_is_unknown() => Assert.All(
        [(Climb(800, offered: 1500), Collapsed), (Climb(800, rejected: 0), Collapsed), (Protected, Protected)],
        pair => Assert.Equal(Verdict.Unknown, CascadeVerdict.Of(pair.Item1, pair.Item2).Verdict));

    private static LoadClimb Climb(double goodput, double offered = 3000, double rejected = 700, double p99Ms = 400) => new(
        Capacity: 1000,
        [.. LoadClimb.Steps.Select(step => step < 3 ? new OfferedLoad.Window(1000 * step, 500, 0, 20) : new(offered, goodput, rejected, p99Ms))],
        After: new(500, 500, 0, 20),
        ResidentMiB: (200, 250));
}
