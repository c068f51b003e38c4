using ActorDist.Verification.Judgements;
using ActorDist.Verification.Verdicts;
using Xunit;

namespace ActorDist.Verification.Tests.Judgements;

public sealed class RunCoverageTests
{
    private static readonly Judgement Held = Judgement.Held("set", "Nothing was lost.", new HistorySize(4, 0));
    private static readonly RunCoverage Complete =
        new RunCoverage().NodesRead(["n1", "n2"], ["n2", "n1"]).Fault("kill", tookEffect: true).AfterHealing(1);

    [Fact]
    public void A_complete_run_is_held() => Assert.Same(Held, Complete.Apply(Held));

    [Fact]
    public void Any_gap_turns_held_into_unknown_with_its_reason()
    {
        (RunCoverage Coverage, string Reason)[] runs =
        [
            (Complete.NodesRead(["n1", "n2", "n3"], ["n2"]), "No read succeeded on n1, n3."),
            (Complete.Fault("loss", tookEffect: false, "nothing was sent"), "The fault 'loss' had no observed effect: nothing was sent."),
            (Complete.AfterHealing(0, "n2"), "No operation succeeded on n2 after the faults were healed."),
            (Complete.Require(met: false, "Cancelled.").Require(met: false, "Cancelled"), "Cancelled."),
        ];

        Assert.All(runs, run => Assert.Equal(
            Held with { Verdict = Verdict.Unknown, Reason = UnknownReason.NothingTested, Sentence = run.Reason },
            run.Coverage.Apply(Held)));
    }

    [Fact]
    public void A_violation_stands_despite_gaps()
    {
        var violated = Judgement.Violated("set", "lost", "1 was lost.", [], default);

        Assert.Same(violated, Complete.AfterHealing(0).Apply(Held, violated));
    }

    [Fact]
    public void An_undecided_checker_keeps_its_reason()
    {
        var undecided = Judgement.Undecided("set", UnknownReason.TimeBudget, "Out of time.", default);

        Assert.Same(undecided, Complete.Apply(Held, undecided));
        Assert.Equal(undecided with { Sentence = "Out of time. Cancelled." }, Complete.Require(met: false, "Cancelled").Apply(undecided));
    }

    [Fact]
    public void A_run_without_a_checker_is_unknown() =>
        Assert.Equal((Verdict.Unknown, Verdict.Unknown), (Complete.Decide(), Complete.Apply().Verdict));
}
