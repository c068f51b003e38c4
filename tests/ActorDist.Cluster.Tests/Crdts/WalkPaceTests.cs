using System.Runtime.CompilerServices;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Dispatch.MessageQueues;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>How often the replicator scans all its keys. Such a scan is called a walk.</summary>
public sealed class WalkPaceTests
{
    private readonly WalkPace _pace = new();

    [Theory]
    [InlineData(0, 200, 200)]
    [InlineData(2500, 200, 200)]
    [InlineData(10_000, 50, 100)]
    [InlineData(100_000, 5, 10)]
    public void More_keys_cause_fewer_scans(int keys, int gossips, int deltas)
    {
        Assert.Equal(gossips, Taken(Walk.Gossip, keys, ticks: 200, isUpdated: true));
        Assert.Equal(deltas, Taken(Walk.Deltas, keys, ticks: 200, isUpdated: true));
    }

    [Fact]
    public void With_many_keys_the_delta_scan_runs_only_after_an_update_and_then_at_once()
    {
        Assert.Equal(0, Taken(Walk.Deltas, keys: 10_000, ticks: 200, isUpdated: false));
        Assert.Equal(1, Taken(Walk.Deltas, keys: 10_000, ticks: 1, isUpdated: true));
        Assert.Equal(14, Taken(Walk.Deltas, keys: 10_000, ticks: 200, isUpdated: false));
    }

    [Fact]
    public void Scans_do_not_pile_up_while_the_replicator_is_busy()
    {
        _pace.Updated();
        Assert.Equal([1, 1, 20], Enum.GetValues<Walk>().Select(walk => Enumerable.Range(0, 200).Count(_ => _pace.Admits(walk, keys: 10_000))));
    }

    [Fact]
    public void Akka_has_a_tick_message_for_each_kind_of_scan() =>
        Assert.Equal(Enum.GetValues<Walk>(), MessagesOfAkka().Select(PacedGossipMailbox.WalkOf).OfType<Walk>().Distinct().Order());

    [Fact]
    public void With_many_keys_the_mailbox_drops_delta_ticks_until_an_update_arrives()
    {
        var keys = new DurableKeys();
        foreach (var key in Enumerable.Range(0, DurableKeys.Few + 1))
            keys.Note(new DurableKeyChanged($"{key}", GCounter.Empty, IsLoaded: true));
        keys.Loaded();
        var self = new Akka.Cluster.UniqueAddress(new Address("akka.tcp", "test", "127.0.0.1", 1), 1);
        IMessageQueue queue = new PacedGossipMailbox.PacedQueue(self, new GossipPace(), keys);
        var tick = MessagesOfAkka().First(message => PacedGossipMailbox.WalkOf(message) is Walk.Deltas);

        Assert.Equal([false, true, true, true], ((object[])[tick, new Update(new ReplicatorKey("k"), WriteLocal.Instance, state => state), tick, tick]).Select(message =>
        {
            queue.Enqueue(ActorRefs.Nobody, new Envelope(message, ActorRefs.Nobody));
            return queue.TryDequeue(out _);
        }));
    }

    private static IEnumerable<object> MessagesOfAkka() => typeof(Update).Assembly.GetTypes()
        .Where(type => type is { IsClass: true, IsAbstract: false, ContainsGenericParameters: false } && !type.IsSubclassOf(typeof(Delegate)))
        .Select(RuntimeHelpers.GetUninitializedObject);

    private int Taken(Walk walk, int keys, int ticks, bool isUpdated) => Enumerable.Range(0, ticks).Count(_ =>
    {
        if (isUpdated)
            _pace.Updated();
        var isAdmitted = _pace.Admits(walk, keys);
        _pace.Taken(walk);
        return isAdmitted;
    });
}
