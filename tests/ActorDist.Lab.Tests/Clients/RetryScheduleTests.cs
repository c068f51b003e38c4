using ActorDist.Client;
using Xunit;

namespace ActorDist.Lab.Tests.Clients;

public sealed class RetryScheduleTests
{
    private static readonly Uri[] Nodes = [new("http://127.0.0.1:1"), new("http://127.0.0.1:2")];

    [Fact]
    public void Retry_after_delays_only_the_node_that_sent_it()
    {
        var schedule = new RetrySchedule(new Random(1));
        schedule.Failed(Nodes[0], TimeSpan.Zero, TimeSpan.FromSeconds(3));
        Assert.Equal((Nodes[1], TimeSpan.Zero), schedule.Next(Nodes));

        schedule.Failed(Nodes[1], TimeSpan.Zero, retryAfter: null);
        Assert.Equal(Nodes[1], schedule.Next(Nodes).Node);
        Assert.InRange(schedule.Next(Nodes).Due.TotalMilliseconds, 25, 50);

        schedule.Failed(Nodes[1], TimeSpan.Zero, TimeSpan.FromSeconds(9));
        Assert.Equal(Nodes[0], schedule.Next(Nodes).Node);
        Assert.InRange(schedule.Next(Nodes).Due.TotalMilliseconds, 3025, 3050);
    }
}
