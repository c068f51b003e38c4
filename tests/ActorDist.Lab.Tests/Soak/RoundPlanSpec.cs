using ActorDist.Harness.Nemeses;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class RoundPlanSpec
{
    private const int Seeds = 500;
    private const int Nodes = 5;
    private static readonly TimeSpan Time = TimeSpan.FromSeconds(40);

    [Fact]
    public void Should_make_the_same_plan_of_the_same_seed()
    {
        var (first, second) = (Plan(7), Plan(7));
        Assert.Equal(first.Workloads, second.Workloads, StringComparer.Ordinal);
        Assert.Equal(first.Faults.Select(Told), second.Faults.Select(Told), StringComparer.Ordinal);

        static string Told(PlannedFault fault) => $"{string.Join(' ', fault.Nemeses)} {fault.After} {fault.For} {fault.Seed}";
    }

    [Fact]
    public void Plans_fit_their_time_limit_and_together_cover_every_workload_and_fault()
    {
        var overlaps = 0;
        HashSet<string> workloads = new(StringComparer.Ordinal), nemeses = new(StringComparer.Ordinal);
        for (var (seed, i) = (1, 0); i < Seeds; i++, seed = SoakSeeds.Next(seed))
        {
            var plan = Plan(seed);
            Assert.InRange(plan.Workloads.Count, 3, 5);
            Assert.Equal(plan.Workloads.Count, plan.Workloads.Distinct(StringComparer.Ordinal).Count());
            Assert.NotEmpty(plan.Faults);
            Assert.All(plan.Faults, fault => Assert.InRange(fault.For, TimeSpan.FromSeconds(4), TimeSpan.FromSeconds(11)));
            Assert.True(plan.Faults.Aggregate(TimeSpan.Zero, (sum, fault) => sum + fault.After + fault.For) <= Time + TimeSpan.FromMilliseconds(1));
            var beside = plan.Faults.TakeWhile(fault => fault.Nemeses.Count == 1 || !Made(fault).Any(nemesis => nemesis.LosesDisk)).Count();
            Assert.DoesNotContain(plan.Faults.Skip(beside + 1).SelectMany(Made), nemesis => nemesis.LosesDisk);
            Assert.DoesNotContain(plan.Faults.SelectMany(Made), nemesis => plan.NobodyLeaves ? nemesis.ChangesMachines : nemesis.Away == Away.NoSide);
            Assert.All(plan.Faults.Where(fault => fault.Nemeses.Count > 1), fault => Assert.True(Made(fault).First().MayOverlap(Made(fault).Last(), Nodes)));
            Assert.DoesNotContain(plan.Faults, fault => plan.NobodyLeaves && Made(fault).Count(nemesis => nemesis.Away != Away.Nobody) > 1);
            overlaps += plan.Faults.Count(fault => fault.Nemeses.Count > 1);
            workloads.UnionWith(plan.Workloads);
            nemeses.UnionWith(plan.Faults.SelectMany(fault => fault.Nemeses));
        }

        Assert.True(overlaps > Seeds / 2, $"{overlaps} faults overlap");

        Assert.True(workloads.SetEquals(SoakWorkloads.Names), string.Join(' ', workloads));
        Assert.True(nemeses.SetEquals(KnownNemeses.All.Select(nemesis => nemesis.Name)));
    }

    [Fact]
    public void Should_have_one_fault_in_the_shortest_round() =>
        Assert.Equal(TimeSpan.FromSeconds(4), Assert.Single(RoundPlan.Of(3, ["requests"], KnownNemeses.All, Nodes, TimeSpan.FromSeconds(4)).Faults).For);

    [Fact]
    public void No_member_is_removed_if_every_fault_requires_all_nodes() =>
        Assert.True(RoundPlan.Of(2, ["requests"], [KnownNemeses.Of("ring")], Nodes, Time).NobodyLeaves);

    [Fact]
    public void Dead_members_are_removed_if_every_fault_adds_new_nodes() =>
        Assert.DoesNotContain(Enumerable.Range(0, Seeds), seed => RoundPlan.Of(seed, ["requests"], [KnownNemeses.Of("replace")], Nodes, Time).NobodyLeaves);

    [Fact]
    public void Should_give_each_round_a_seed_of_its_own_and_change_the_mode_seldom()
    {
        List<int> seeds = [1];
        while (seeds.Count < Seeds)
            seeds.Add(SoakSeeds.Next(seeds[^1]));

        Assert.Equal(Seeds, seeds.Distinct().Count());
        Assert.All(seeds, seed => Assert.InRange(seed, 0, int.MaxValue - 1));
        var changes = seeds.Zip(seeds.Skip(1)).Count(pair => SoakSeeds.NobodyLeaves(pair.First) != SoakSeeds.NobodyLeaves(pair.Second));
        Assert.InRange(changes, Seeds / 12, Seeds / 3);
    }

    private static RoundPlan Plan(int seed) => RoundPlan.Of(seed, SoakWorkloads.Names, KnownNemeses.All, Nodes, Time);

    private static IEnumerable<Nemesis> Made(PlannedFault fault) => fault.Nemeses.Select(KnownNemeses.Of);
}
