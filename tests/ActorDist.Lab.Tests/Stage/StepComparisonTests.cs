using ActorDist.Course.Tour.Steps;
using Xunit;

namespace ActorDist.Lab.Tests.Stage;

/// <summary>The tour steps that measure times are confirmed only if the times differ as they claim.</summary>
public sealed class StepComparisonTests
{
    [Theory]
    [InlineData(8, 320, 0, "Held")]
    [InlineData(537, 570, 0, "Unknown")]
    [InlineData(8, 12, 0, "Violated")]
    [InlineData(8, 320, 1, "Violated")]
    public void Slow_links_must_make_reads_slower(double healthyMs, double delayedMs, int answeredWhileDropped, string verdict) =>
        Assert.Equal(verdict, NetworkSteps.CompareLatencies(healthyMs, delayedMs, answeredWhileDropped, failed: 5).Verdict.ToString());

    [Theory]
    [InlineData(20, 630, 1230, "Held")]
    [InlineData(1100, 1110, 1230, "Unknown")]
    [InlineData(20, 1150, 1160, "Unknown")]
    [InlineData(20, 25, 1230, "Violated")]
    public void A_larger_w_must_make_a_write_slower(double one, double majority, double all, string verdict) =>
        Assert.Equal(verdict, QuorumSteps.CompareWrites([one, majority, all]).Verdict.ToString());
}
