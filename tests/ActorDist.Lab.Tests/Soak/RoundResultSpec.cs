using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Verdicts;
using Xunit;
using Verdict = ActorDist.Harness.Verdicts.Verdict;

namespace ActorDist.Lab.Tests.Soak;

public sealed class RoundResultSpec
{
    private static readonly HistorySize Size = new(2, 0);
    private static readonly RunFault Kill = new("n1 killed", 2, 4, ["its process has ended"], NotMade: null);
    private static readonly Judgement Fine = Judgement.Held("fencing", "No stale token was taken.", Size);

    [Fact]
    public void A_round_holds_if_everything_was_tested_and_nothing_was_violated() => Assert.Equal((Verdict.Held, null), Round().Decide());

    [Fact]
    public void One_violation_decides_the_round_even_if_other_checks_are_unknown()
    {
        var stale = Judgement.Violated("fencing", "stale-token", "It took token 1 after 2.", [], Size);
        var (verdict, reason) = (Round(judgements: [Fine, stale]) with { Trouble = "a node did not answer" }).Decide();

        Assert.Equal((Verdict.Violated, "lock: It took token 1 after 2."), (verdict, reason));
    }

    [Fact]
    public void A_round_is_violated_if_nothing_succeeds_after_the_heal() =>
        Assert.Equal((Verdict.Violated, "lock was not answered"), (Round() with { Stuck = "lock was not answered" }).Decide());

    [Fact]
    public void A_round_is_unknown_if_a_checker_is_undecided()
    {
        var open = Judgement.Undecided("fencing", UnknownReason.TimeBudget, "Undecided: the time is over.", Size);
        Unknown("lock, fencing: Undecided: the time is over", Round(judgements: [open]));
    }

    [Fact]
    public void A_round_is_unknown_if_one_kind_of_operation_never_succeeded_during_the_faults()
    {
        Unknown("lock: no put was answered during the faults", Round(operations: [Operation("acquire", 3), Operation("put", 1)]));
        Unknown(
            "lock: no put was answered during the faults",
            Round(operations: [Operation("acquire", 3), Operation("put", 3, OperationOutcome.Unknown)]));
    }

    [Fact]
    public void A_round_is_unknown_if_one_kind_never_succeeded_during_a_fault_that_leaves_a_majority()
    {
        var late = Round(operations: [Operation("acquire", 3), Operation("put", 6)]);
        Unknown("lock: no put was answered during a fault: n1 killed", late);
        Assert.Equal(Verdict.Held, (late with { Workloads = [late.Workloads[0] with { NeedsMajorityOnly = false }] }).Decide().Verdict);
    }

    [Fact]
    public void Should_count_only_faults_that_were_seen()
    {
        Unknown("no fault was injected", Round(faults: []));
        Unknown("no fault was injected", Round(faults: [Kill with { NotMade = "no rights" }]));
        Unknown("The fault 'n1 killed' had no observed effect", Round(faults: [Kill with { Evidence = [] }]));
        Assert.Equal(Verdict.Held, Round(faults: [Kill, Kill with { NotMade = "no rights" }]).Decide().Verdict);
    }

    [Fact]
    public void A_round_is_unknown_if_the_test_harness_failed() =>
        Unknown("a workload could not begin", Round() with { Trouble = "a workload could not begin" });

    [Fact]
    public void Should_be_unknown_if_a_node_was_not_read_or_no_checker_ran()
    {
        Unknown("No read succeeded on n2", Round() with { Probed = new RunCoverage().NodesRead(["n1", "n2"], ["n1"]) });
        Unknown("lock: no checker ran", Round(judgements: []));
    }

    [Fact]
    public void Should_name_the_nemeses_that_took_effect()
    {
        string[][] groups = [["kill"], ["torn-log", "cut"], ["pause", "slow"], ["wipe"]];
        var round = Round(faults: [Kill, Kill with { NotMade = "no log" }, Kill, Kill with { Evidence = [] }]);
        var plan = round.Plan with { Faults = [.. groups.Select(group => new PlannedFault(group, TimeSpan.Zero, TimeSpan.Zero, 1))] };

        Assert.Equal(["kill", "pause"], (round with { Plan = plan }).EffectiveNemeses(), StringComparer.Ordinal);
    }

    private static void Unknown(string reason, RoundResult round) => Assert.Equal((Verdict.Unknown, reason), round.Decide());

    private static RoundResult Round(
        IReadOnlyList<ClientOperation>? operations = null, IReadOnlyList<Judgement>? judgements = null, IReadOnlyList<RunFault>? faults = null) => new(
        new RoundPlan(1, NobodyLeaves: false, ["lock"], []),
        [new WorkloadResult("lock", ["acquire", "put"], operations ?? [Operation("acquire", 3), Operation("put", 3)], judgements ?? [Fine])],
        faults ?? [Kill],
        (2, 8));

    private static ClientOperation Operation(string function, int seconds, OperationOutcome outcome = OperationOutcome.Ok) =>
        new(0, function, "x", Input: null, seconds * 1_000_000_000L) { Return = seconds * 1_000_000_000L, Outcome = outcome };
}
