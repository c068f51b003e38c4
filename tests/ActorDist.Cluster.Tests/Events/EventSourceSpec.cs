using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using Akka.Actor;
using Akka.TestKit;
using Xunit;

namespace ActorDist.Cluster.Tests.Events;

public sealed class EventSourceSpec() : Akka.TestKit.Xunit.TestKit("""akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit" """)
{
    private readonly NodeEventLog _log = new("n1", incarnation: 1, EventSettings.Usual, TimeProvider.System);

    [Fact]
    public void A_long_poll_waits_for_the_next_event_and_returns_it_within_one_interval()
    {
        var gatherer = Pull(EventGatherer.Name, incarnation: 1);
        Advance(intervals: 3);
        Assert.Empty(gatherer);

        _log.Record(EventKind.MemberUp, "n2");
        Advance(intervals: 1);
        Assert.Equal("n2", Assert.Single(Assert.Single(gatherer).Events).Subject);
    }

    [Fact]
    public void A_long_poll_ends_before_the_gatherer_asks_again()
    {
        var gatherer = Pull(EventGatherer.Name, incarnation: 1);
        Advance(intervals: 8);
        Assert.Empty(Assert.Single(gatherer).Events);
    }

    [Theory]
    [InlineData("application", 1)]
    [InlineData(EventGatherer.Name, 0)]
    public void Other_requests_are_answered_at_once(string sender, long incarnation) =>
        Assert.Equal(1, Assert.Single(Pull(sender, incarnation)).Incarnation);

    /// <summary>Both actors run on the calling thread, so the replies are complete after each step.</summary>
    private List<EventProtocol.Batch> Pull(string sender, long incarnation)
    {
        List<EventProtocol.Batch> replies = [];
        var reader = ActorOfAsTestActorRef<Reader>(Props.Create(() => new Reader(replies)), sender);
        ActorOfAsTestActorRef<EventSource>(EventSource.Props(_log)).Tell(new EventProtocol.Pull(incarnation, After: 0), reader);
        return replies;
    }

    private void Advance(int intervals)
    {
        for (var i = 0; i < intervals; i++)
            ((TestScheduler)Sys.Scheduler).Advance(EventGatherer.Interval);
    }

    private sealed class Reader : ReceiveActor
    {
        public Reader(List<EventProtocol.Batch> replies) => Receive<EventProtocol.Batch>(replies.Add);
    }
}
