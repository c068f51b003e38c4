using ActorDist.Harness.Links;
using Xunit;

namespace ActorDist.Lab.Tests.Links;

public sealed class LinkLossesSpec
{
    [Fact]
    public void It_counts_new_losses_and_all_losses_of_a_restarted_node()
    {
        var losses = new LinkLosses([Seen("n1", 10), Seen("n2", 50)]);
        losses.Look([Seen("n1", 12), Seen("n2", 4), Seen("n3", 1)]);
        Assert.Equal("7 frames were lost", losses.InWords);
    }

    [Fact]
    public void It_keeps_the_losses_of_a_node_that_has_stopped()
    {
        var losses = new LinkLosses([Seen("n1", 10)]);
        losses.Look([Seen("n1", 15)]);
        losses.Look([]);
        losses.Look([Seen("n1", 2)]);
        Assert.Equal("7 frames were lost", losses.InWords);
    }

    [Fact]
    public void Should_count_nothing_that_a_node_sends_to_itself()
    {
        var own = Seen("n1", 0) with { To = "n1" };
        var losses = new LinkLosses([own]);
        losses.Look([own with { Dropped = 3 }, own]);
        Assert.Null(losses.InWords);
    }

    [Fact]
    public void It_reports_nothing_if_no_frame_was_lost()
    {
        var losses = new LinkLosses([Seen("n1", 10)]);
        losses.Look([Seen("n1", 10)]);
        Assert.Null(losses.InWords);
    }

    private static LinkFaultReading Seen(string by, long dropped) => new("n1", "n2", by, "akka", dropped, Delayed: 0);
}
