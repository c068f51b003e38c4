using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit;
using Xunit;

namespace PlainAkka.Tests;

/// <summary>Probes play the counter and the store, so the test decides when and how each step ends.</summary>
public sealed class RequestEntityTests : TestKit
{
    private static readonly ScaleUp Request = new("r1", 2);
    private static readonly Found NoRecord = new([], VectorClock.Empty);
    private static readonly Found Executed = new(["executed"], VectorClock.Empty);

    private readonly TestProbe _counter;
    private readonly TestProbe _store;
    private readonly IActorRef _entity;

    public RequestEntityTests()
        : base("akka.test.single-expect-default = 30s")
    {
        (_counter, _store) = (CreateTestProbe(), CreateTestProbe());
        _entity = Sys.ActorOf(RequestEntity.Props(Request.Id, _counter, _store));
    }

    [Fact]
    public async Task A_second_copy_and_a_rebalance_wait_for_the_first_copy()
    {
        await WatchAsync(_entity);
        _entity.Tell(Request, TestActor);
        _entity.Tell(Request, TestActor);
        _entity.Tell(new StopEntity());

        await AnswerAsync<Get>(_store, NoRecord);
        await AnswerAsync<AddServers>(_counter, new ServersAdded());
        await AnswerAsync<Put>(_store, Executed);
        await ExpectMsgAsync(new Scaled("r1", Duplicate: false));

        await AnswerAsync<Get>(_store, Executed);
        await ExpectMsgAsync(new Scaled("r1", Duplicate: true));
        await ExpectTerminatedAsync(_entity);
    }

    [Fact]
    public async Task A_retry_after_a_timeout_adds_no_more_servers()
    {
        _entity.Tell(Request, TestActor);
        await AnswerAsync<Get>(_store, NoRecord);
        Assert.Equal(new AddServers(2), await AnswerAsync<AddServers>(_counter, new Unknown("timeout")));
        await ExpectMsgAsync<Unknown>();

        _entity.Tell(Request, TestActor);
        await AnswerAsync<Get>(_store, NoRecord);
        await _counter.ExpectMsgAsync(new AddServers(0));
    }

    private async Task<T> AnswerAsync<T>(TestProbe probe, object reply)
    {
        var message = await probe.ExpectMsgAsync<T>();
        _entity.Tell(reply, probe);
        return message;
    }
}
