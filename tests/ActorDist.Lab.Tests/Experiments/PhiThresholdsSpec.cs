using ActorDist.Course.Experiments.FailureDetection;
using ActorDist.Harness.Verdicts;
using Akka.Remote;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

[FullTier]
public sealed class PhiThresholdsSpec
{
    [Fact]
    public async Task A_higher_threshold_gives_fewer_false_suspicions_but_slower_detection()
    {
        var (finding, run) = await Simulated.RunAsync(new PhiThresholds(), 3);
        Assert.Equal(Verdict.Held, finding.Verdict);
        Assert.True(finding.Counts["mistakes at the lowest"] > finding.Counts["mistakes at the highest"]);
        Assert.True(finding.Counts["mean detection at the lowest in ms"] < finding.Counts["mean detection at the highest in ms"]);
        Assert.Equal(finding.Counts["thresholds"], Assert.Single(run.Tables).Rows.Count);
    }

    [Fact]
    public async Task A_detector_with_inverted_thresholds_violates_the_claim()
    {
        var (finding, _) = await Simulated.RunAsync(new PhiThresholds((threshold, clock) => Phi(20 - threshold, clock)), 3);
        Assert.Equal(Verdict.Violated, finding.Verdict);
    }

    private static PhiAccrualFailureDetector Phi(double threshold, Clock clock) =>
        new(threshold, 1000, TimeSpan.FromMilliseconds(100), TimeSpan.Zero, TimeSpan.FromSeconds(1), clock);
}
