using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Workloads;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed class ClusterPlanTests
{
    private static readonly ClusterPlan Empty = new(Seed: 1, Nodes: 3, GrowsFromOne: false, "production", [], [], []);

    [Fact]
    public void Seeds_cover_every_fault_and_workload_and_mostly_crash_nodes_under_scaling_requests()
    {
        var plans = Enumerable.Range(1, 500).Select(ClusterPlan.Of).ToList();

        Assert.All(plans, plan => Assert.Null(plan.Problem()));
        Assert.Empty(KnownNemeses.Catalogue.Except(plans.SelectMany(plan => plan.Faults).Select(fault => fault.Nemesis)));
        Assert.Empty(SoakWorkloads.Names.Except(plans.SelectMany(plan => plan.Workloads), StringComparer.Ordinal));
        var mainJob = plans.FindAll(plan => plan.Workloads.Contains("requests", StringComparer.Ordinal) && plan.Faults.Any(fault => fault.IsCrash));
        Assert.InRange(mainJob.Count, 250, 500);
        Assert.Contains(mainJob, plan => plan is { Replicas: 5, Profile: "demo", TinyLimit: null, Settings.Count: 0 });
    }

    [Fact]
    public void Each_fault_of_a_test_area_occurs_in_the_first_cycle_of_seeds_and_in_both_plan_sizes() => Assert.All(Subject.All, subject =>
    {
        var rounds = Enumerable.Range(0, subject.Faults.Length * 6).ToList();

        Assert.Equal(subject.Faults, rounds.Take(subject.Faults.Length).Select(subject.FaultOf), StringComparer.Ordinal);
        Assert.All(rounds.GroupBy(round => round % 2), size =>
            Assert.Empty(subject.Faults.Except(size.Select(subject.FaultOf), StringComparer.Ordinal)));
    });

    [Fact]
    public void A_third_of_the_seeds_silence_a_node_for_longer_than_a_failover_under_scaling_requests() => Assert.InRange(
        Enumerable.Range(1, 300).Select(ClusterPlan.Of).Count(plan => plan.Workloads.Contains("requests", StringComparer.Ordinal)
            && plan.Faults.Any(fault => fault.For > (plan.Profile is "demo" ? 20 : 30) && fault.Kind is not "kill")),
        100,
        200);

    [Fact]
    public void No_generated_fault_targets_a_machine_during_its_long_power_loss()
    {
        var failoverPlans = Enumerable.Range(1, 3000).Where(seed => seed % 5 == 1).Select(ClusterPlan.Of);
        var during = (
            from plan in failoverPlans
            from outage in plan.Faults
            where outage is { Kind: "power-loss", For: > 20 }
            from fault in plan.Faults
            where fault.At > outage.At
            select (Off: outage.Nodes, Targets: fault.Nodes)).ToList();

        Assert.NotEmpty(during);
        Assert.All(during, pair => Assert.Empty(pair.Off.Intersect(pair.Targets, StringComparer.Ordinal)));
    }

    [Fact]
    public void Any_forty_consecutive_seeds_cover_failover_each_kind_of_restore_small_limits_and_short_retention()
    {
        var plans = Enumerable.Range(1, 800).Select(ClusterPlan.Of).ToList();

        Assert.All(Enumerable.Range(0, plans.Count - 40).Select(first => plans.GetRange(first, 40)), forty =>
        {
            var withGroups = forty.FindAll(plan => plan.Runs("group-lifecycle"));
            Assert.Contains(withGroups, plan => plan.Faults.Any(fault => fault.For > 30));
            Assert.Contains(withGroups, plan => plan.Faults.Any(fault => fault.Kind is "backup"));
            Assert.Contains(withGroups, plan => plan.RecoverFrom is not null);
            Assert.Contains(forty, plan => plan.Faults.Any(fault => fault.Kind is "restore"));
            Assert.Contains(forty, plan => plan.ShortRetention);
            Assert.Contains(forty, plan => plan.TinyLimit == 2 && plan.Bursts.Any(burst => burst.For >= 4));
        });
    }

    [Fact]
    public void Seeds_vary_every_regression_plan()
    {
        var drawn = Enumerable.Range(0, 10 * RegressionPlans.All.Count).Select(ClusterPlan.Of).ToList();

        Assert.NotEmpty(RegressionPlans.All);
        Assert.All(RegressionPlans.All.Where(plan => plan.Faults.Count > 0), plan =>
        {
            var varied = Assert.Single(drawn, each => ReferenceEquals(each.Workloads, plan.Workloads));
            Assert.Equal(plan.Faults.Count, varied.Faults.Count);
            Assert.NotEqual(plan.Faults, varied.Faults);
        });
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("never-reached", true)]
    [InlineData("reached", false)]
    public void A_violation_counts_as_a_product_bug_unless_the_run_triggered_its_injected_bug(string? bug, bool isReal)
    {
        var switches = new Dictionary<string, int>(StringComparer.Ordinal) { ["reached"] = 1 };

        Assert.Equal(isReal, new ClusterOutcome(1, Verdict.Violated, "exit: early") { Switches = switches }.FailsWithout(bug));
    }

    [Theory]
    [InlineData("delay", "n1", "no effect")]
    [InlineData("clock-step", "n1", "no effect")]
    [InlineData("partition", "n1 n2 n3", "no effect")]
    [InlineData("ring", "n1", "no effect")]
    [InlineData("grow", "n1", "no effect")]
    [InlineData("cut-link", "n1", "two ends")]
    [InlineData("kill", "n4", "n1 to n3")]
    [InlineData("explode", "n1", "unknown kind")]
    public void A_fault_that_cannot_work_is_rejected(string kind, string nodes, string problem) =>
        Assert.Contains(problem, (Empty with { Faults = [new(kind, At: 1, For: 1, nodes.Split(' '))] }).Problem(), StringComparison.Ordinal);

    [Fact]
    public void The_released_fault_names_are_valid() => Assert.All(
        ("partition one-way-partition delay pause kill stop power-loss full-disk slow-disk clock-step stutter remove-replica cancel-change lose-disk "
            + "remove-wrong-replica replace-machines backup restore").Split(' '),
        kind => Assert.Null((Empty with { Faults = [new(kind, At: 1, For: 1, ["n1"], Amount: 1)] }).Problem()));

    [Fact]
    public async Task Minimizing_keeps_only_the_fault_and_the_workload_that_the_failure_needs()
    {
        var plan = ClusterPlan.Of(2);
        var failure = new ClusterOutcome(2, Verdict.Violated, "registers: lost");
        var minimizer = new Minimizer(
            smaller => Task.FromResult(smaller.Faults.Contains(plan.Faults[7]) ? failure : new(2, Verdict.Held, null)), TextWriter.Null);

        var minimized = await minimizer.RunAsync(plan, failure);

        Assert.Equal((plan.Faults[7], "registers"), (Assert.Single(minimized.Plan.Faults), Assert.Single(minimized.Plan.Workloads)));
        Assert.Equal(failure, minimized.Outcome);
    }
}
