using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit;
using Xunit;

namespace PlainAkka.Tests;

/// <summary>Up to three replicas in one actor system. Timers fire only when the test advances the scheduler.</summary>
public sealed class QuorumTests() : TestKit("""
    akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit"
    akka.test.single-expect-default = 30s
    """)
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Fact]
    public async Task Concurrent_writes_are_siblings_until_a_client_has_seen_them_all()
    {
        var (n1, n2) = (Start("n1"), Start("n2"));
        var pizza = await SendAsync(n1, new Put("dinner", "pizza", VectorClock.Empty));
        await SendAsync(n1, new Put("dinner", "ramen", pizza.Clock));
        await SendAsync(n1, new Put("dinner", "sushi", pizza.Clock));
        await SendAsync(n2, new Put("dinner", "tacos", pizza.Clock));

        var all = await SendAsync(n1, new Get("dinner"));
        Assert.Equal(["ramen", "sushi", "tacos"], all.Values);

        await SendAsync(n2, new Put("dinner", "buffet", all.Clock));
        Assert.Equal(["buffet"], (await SendAsync(n1, new Get("dinner"))).Values);
    }

    [Fact]
    public async Task A_read_finds_a_write_that_its_own_replica_missed()
    {
        var (n2, _) = (Start("n2"), Start("n3"));
        await SendAsync(n2, new Put("dinner", "pizza", VectorClock.Empty));
        await WatchAsync(n2);
        Sys.Stop(n2);
        await ExpectTerminatedAsync(n2);

        Assert.Equal(["pizza"], (await SendAsync(Start("n1"), new Get("dinner"))).Values);
    }

    [Fact]
    public async Task A_write_without_a_majority_is_unknown_and_can_appear_later()
    {
        Start("n1").Tell(new Put("dinner", "pizza", VectorClock.Empty), TestActor);
        await AwaitAssertAsync(() =>
        {
            ((TestScheduler)Sys.Scheduler).Advance(QuorumRequest.Timeout);
            Assert.True(HasMessages);
        });
        await ExpectMsgAsync<Unknown>();

        Assert.Equal(["pizza"], (await SendAsync(Start("n2"), new Get("dinner"))).Values);
    }

    [Fact]
    public async Task A_restarted_replica_neither_overwrites_nor_repeats_its_earlier_write()
    {
        var (n1, _) = (Start("n1"), Start("n2"));
        await SendAsync(n1, new Put("dinner", "pizza", VectorClock.Empty));
        await WatchAsync(n1);
        Sys.Stop(n1);
        await ExpectTerminatedAsync(n1);

        // The parent frees the name shortly after the actor has stopped.
        await AwaitAssertAsync(() => n1 = Start("n1"));

        Assert.Equal(["pizza", "ramen"], (await SendAsync(n1, new Put("dinner", "ramen", VectorClock.Empty))).Values);
    }

    private IActorRef Start(string node) =>
        Sys.ActorOf(Replica.Props(node, [.. Nodes.Select(name => TestActor.Path.Root / "user" / name)]), node);

    private async Task<Found> SendAsync(IActorRef replica, object request)
    {
        replica.Tell(request, TestActor);
        return await ExpectMsgAsync<Found>();
    }
}
