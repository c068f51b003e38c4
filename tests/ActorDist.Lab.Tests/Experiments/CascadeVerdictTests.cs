using ActorDist.Course.Experiments.Overload;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class CascadeVerdictTests
{
    private static readonly LoadRampResult Protected = Climb(goodput: 800), Collapsed = Climb(goodput: 50, rejected: 0);

    [Fact]
    public void It_holds_if_only_the_protected_nodes_keep_serving()
    {
        var finding = CascadeVerdict.Of(Protected, Collapsed);

        Assert.Equal(Verdict.Held, finding.Verdict);
        Assert.Equal([1000L, 300, 80, 400, 250, 5], OverloadCounts.Names.Select(name => finding.Counts[name]));
    }

    [Fact]
    public void Collapse_slow_answers_no_recovery_and_growing_memory_are_violations() => Assert.All(
        [Collapsed, Climb(800, p99Ms: 4000), Protected with { After = new(500, 300, 200, 400) }, Protected with { ResidentMiB = (200, 600) }],
        on => Assert.Equal(Verdict.Violated, CascadeVerdict.Of(on, Collapsed).Verdict));

    [Fact]
    public void One_failed_or_slow_time_window_is_a_violation_despite_a_good_median() => Assert.All(
        (OfferedLoad.Window[])[new(3000, 0, 3000, null), new(3000, 800, 2200, 4000)],
        last => Assert.Equal(Verdict.Violated, CascadeVerdict.Of(Protected with { Windows = [.. Protected.Windows.SkipLast(1), last] }, Collapsed).Verdict));

    [Fact]
    public void Dropping_excess_requests_instead_of_rejecting_them_is_a_violation() =>
        Assert.Equal(Verdict.Violated, CascadeVerdict.Of(Climb(800, rejected: 1), Collapsed).Verdict);

    [Fact]
    public void Without_an_overload_it_is_unknown() => Assert.All(
        [(Climb(800, offered: 1500), Collapsed), (Protected, Climb(50, offered: 50)), (Protected, Climb(490))],
        pair => Assert.Equal(Verdict.Unknown, CascadeVerdict.Of(pair.Item1, pair.Item2).Verdict));

    [Fact]
    public void A_collapse_counts_as_soon_as_the_load_exceeds_the_capacity()
    {
        Assert.Equal(Verdict.Held, CascadeVerdict.Of(Protected, Climb(goodput: 0, offered: 1900, rejected: 0)).Verdict);
        Assert.Equal(Verdict.Unknown, CascadeVerdict.Of(Protected, Climb(goodput: 0, offered: 1000, rejected: 0)).Verdict);
    }

    private static LoadRampResult Climb(double goodput, double offered = 3000, double? rejected = null, double p99Ms = 400) => new(
        Capacity: 1000,
        [.. LoadRampResult.Steps.Select(step => step < 3 ? new OfferedLoad.Window(500, 500, 0, 20) : new(offered, goodput, rejected ?? offered - goodput, p99Ms))],
        After: new(500, 500, 0, 20),
        ResidentMiB: (200, 250));
}
