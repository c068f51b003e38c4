using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Xunit;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class FindingSpec
{
    [Fact]
    public void Should_hold_only_if_every_fault_had_an_observed_effect()
    {
        var run = new RunRecorder(new DemoTimeline(silent: true));
        run.FaultBegan("links", "partition");
        Assert.Equal((Verdict.Unknown, "The fault 'partition' had no observed effect"), Decide(Finding.Held()));
        Assert.Equal((Verdict.Violated, "lost"), Decide(Finding.Violated("lost")));

        run.FaultsEnded("links", "3 frames were lost");
        Assert.Equal((Verdict.Held, null), Decide(Finding.Held()));

        run.FaultNotMade("full disk", "no permission");
        Assert.Equal((Verdict.Unknown, "The fault 'full disk' had no observed effect: no permission"), Decide(Finding.Held()));

        (Verdict, string?) Decide(Finding finding)
        {
            var (verdict, reason, _) = finding.Given(new RunCoverage().Faults(run.Faults));
            return (verdict, reason);
        }
    }
}
