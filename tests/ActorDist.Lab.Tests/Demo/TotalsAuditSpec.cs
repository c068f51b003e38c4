using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using Xunit;

namespace ActorDist.Lab.Tests.Demo;

public sealed class TotalsAuditSpec
{
    private static readonly ScalingRequest[] Records = [new("r1", "web", 1), new("r2", "web", 2), new("r3", "other", 8)];

    [Theory]
    [InlineData(2, 3, true)]
    [InlineData(1, 3, false)]
    [InlineData(3, 3, false)]
    [InlineData(2, 2, false)]
    [InlineData(2, 4, false)]
    public void The_totals_must_equal_the_sum_of_the_records(int requests, int capacity, bool isRight)
    {
        var difference = new TotalsAudit(["web"], open: []).Compare(Records, [new GroupView("web", capacity, requests)]);

        Assert.Equal(isRight, difference is null);
    }

    [Theory]
    [InlineData(2, 3, true)]
    [InlineData(3, 7, true)]
    [InlineData(4, 9, false)]
    public void An_open_request_may_count_once(int requests, int capacity, bool isRight)
    {
        var audit = new TotalsAudit(["web"], open: [Records[1], new("r4", "web", 4)]);

        Assert.Equal(isRight, audit.Compare(Records, [new GroupView("web", capacity, requests)]) is null);
    }

    [Fact]
    public void A_group_with_records_must_be_listed()
    {
        var difference = new TotalsAudit(["web"], open: []).Compare(Records, []);

        Assert.Equal("The totals of web show 0 requests for 0 servers, but its records show 2 for 3, and 0 more are open.", difference);
    }
}
