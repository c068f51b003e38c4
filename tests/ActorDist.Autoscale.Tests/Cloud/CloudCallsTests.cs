using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Monitoring;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud;

public sealed class CloudCallsTests
{
    [Theory]
    [InlineData(CloudOutcome.Unknown, 2, 0, 0)]
    [InlineData(CloudOutcome.Unknown, 3, 1, 1)]
    [InlineData(CloudOutcome.Busy, 3, 3, 0)]
    [InlineData(CloudOutcome.Refused, 3, 0, 0)]
    public void Recent_repeated_failures_are_reported_although_listings_work(CloudOutcome outcome, int times, int minutesAgo, int findings)
    {
        var time = new ManualTime();
        var calls = new CloudCalls(time);
        for (var i = 0; i < times; i++)
        {
            calls.Record("create", new CloudAnswer(outcome, "HTTP 500"));
            calls.Record("list", CloudAnswer.Done);
            time.Advance(TimeSpan.FromSeconds(3));
        }

        time.Advance(TimeSpan.FromMinutes(minutesAgo));

        Assert.Equal(findings, calls.Findings().Count);
    }
}
