using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;
using Xunit;

namespace ActorDist.Lab.Tests.Runs;

public sealed class TimelineSpec
{
    [Fact]
    public void Should_record_only_changes_of_state()
    {
        var now = 0;
        var timeline = new Timeline(() => now++);
        foreach (var value in "aabba")
            timeline.Holds("n1", $"{value}");
        timeline.Holds("n2", "a");
        Assert.Equal("0a 2b 4a 5a", string.Join(' ', timeline.After(0).Select(mark => $"{mark.At}{mark.Text}")));
    }

    [Fact]
    public void Should_say_that_it_is_full()
    {
        var timeline = new Timeline(() => 0);
        for (var i = 0; i < Timeline.Capacity + 10; i++)
            timeline.Point("chart", "series", i);
        Assert.Contains("is full", Assert.Single(timeline.After(Timeline.Capacity)).Subject, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1L, 40, true)]
    [InlineData(null, 15, true)]
    [InlineData(1L, 25, false)]
    [InlineData(2L, 60, false)]
    [InlineData(3L, 60, false)]
    public void Should_flag_a_read_only_if_it_missed_an_acknowledged_write(long? found, long began, bool isStale)
    {
        var reads = new StaleReads();
        Take(CasRegisterInput.Write(1), OperationOutcome.Ok, 0);
        Take(CasRegisterInput.Write(2), OperationOutcome.Ok, 20);
        Take(CasRegisterInput.Write(3), OperationOutcome.Unknown, 40);
        Assert.Equal(isStale, Take(CasRegisterInput.Read(), OperationOutcome.Ok, began));

        bool Take(CasRegisterInput input, OperationOutcome outcome, long at) =>
            reads.Take(new SeenOperation("store", "n1", "key", input, outcome, CasRegisterOutput.Found(found), at, at + 10));
    }
}
