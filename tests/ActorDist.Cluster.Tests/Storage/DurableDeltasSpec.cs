using System.Globalization;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Crdts.Sets;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster;
using Akka.Configuration;
using Akka.DistributedData;
using Akka.DistributedData.Durable;
using Akka.TestKit.Xunit;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Large states are written to disk as deltas. The test plays the replicator.</summary>
public sealed class DurableDeltasSpec : TestKit
{
    private const string Key = "crdt/aw-set/basket/7";

    private static readonly UniqueAddress Here = new(Address.Parse("akka.tcp://durable@127.0.0.1:1"), 1);
    private static readonly UniqueAddress There = new(Address.Parse("akka.tcp://durable@127.0.0.1:2"), 2);

    private readonly TemporaryDirectory _directory;
    private readonly NodeStorage _storage;

    public DurableDeltasSpec()
        : this(new TemporaryDirectory())
    {
    }

    private DurableDeltasSpec(TemporaryDirectory directory)
        : this(directory, Open(directory["storage"], new NodeStorageOptions { CommitQueueSize = 1024 * 1024 }))
    {
    }

    private DurableDeltasSpec(TemporaryDirectory directory, NodeStorage storage)
        : base(ActorSystemSetup.Create(
            BootstrapSetup.Create().WithConfig(ConfigurationFactory.ParseString("""
                akka.actor.provider = cluster
                akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
                akka.coordinated-shutdown.run-by-clr-shutdown-hook = off
                akka.actor {
                  serializers.crdts = "ActorDist.Cluster.Crdts.Replication.CrdtSerializer, ActorDist.Cluster"
                  serialization-bindings { "ActorDist.Cluster.Crdts.Replication.IReplicatedState, ActorDist.Cluster" = crdts }
                }
                """).WithFallback(DistributedData.DefaultConfig())),
            new NodeStorageSetup(storage)))
    {
        _directory = directory;
        _storage = storage;
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static Replicated<AddWinsSet> Large { get; } = With(Replicated<AddWinsSet>.Empty, Here, "base", 2000);

    [Fact]
    public async Task An_update_of_a_large_set_writes_only_its_delta()
    {
        var store = Store();
        await KeepAsync(store, Large);
        var whole = Whole();

        var state = Large;
        for (var i = 0; i < 50; i++)
            await KeepAsync(store, state = With(state, There, $"more {i}", 1));

        Assert.Equal(whole, Whole());
        Assert.Equal(50, Deltas().Count);
        Assert.InRange(Deltas().Sum(delta => delta.Length), 50, 50 * 300);
        // The first store is still running, so the disk is as a crash would leave it.
        Assert.Equal(state, await LoadAsync(Store()));
    }

    [Fact]
    public async Task The_full_state_is_rewritten_when_the_deltas_reach_its_size()
    {
        var store = Store();
        var state = Large;
        await KeepAsync(store, state);
        var (wholes, last) = (0, Whole());
        for (var i = 0; i < 1000; i++)
        {
            await KeepAsync(store, state = With(state, Here, $"more {i}", 1));
            Assert.True(Deltas().Sum(delta => delta.Length) <= last.Length, "The deltas are larger than the whole.");
            if (Whole().AsSpan().SequenceEqual(last))
                continue;
            (wholes, last) = (wholes + 1, Whole());
        }

        Assert.InRange(wholes, 1, 20);
        Assert.Equal(state, await LoadAsync(Store()));
    }

    [Fact]
    public async Task A_stopping_store_writes_the_full_state()
    {
        var store = Store();
        await KeepAsync(store, Large);
        var state = With(Large, There, "more", 1);
        await KeepAsync(store, state);
        Assert.NotEmpty(Deltas());

        Watch(store);
        Sys.Stop(store);
        await ExpectTerminatedAsync(store, cancellationToken: Cancel);

        Assert.Empty(Deltas());
        var serializer = Sys.Serialization.FindSerializerForType(typeof(DurableDataEnvelope));
        Assert.Equal(serializer.ToBinary(new DurableDataEnvelope(state)), Whole());
    }

    [Fact]
    public async Task A_rejected_write_reaches_the_disk_with_the_next_update()
    {
        var store = Store();
        await KeepAsync(store, Large);
        using var release = new ManualResetEventSlim();
        using var held = new ManualResetEventSlim();
        Assert.True(_storage.TryCommit(new StorageBatch(), _ =>
        {
            held.Set();
            release.Wait(Deadline);
        }));
        Assert.True(held.Wait(Deadline, Cancel));
        Assert.True(_storage.TryCommit(
            new StorageBatch().Put(_storage.OpenColumnFamily("other"), new byte[1], new byte[(1024 * 1024) - 100]), _ => { }));

        var refused = With(Large, Here, "refused", 1);
        store.Tell(new Store(Key, new DurableDataEnvelope(refused), Reply()), TestActor);
        await ExpectMsgAsync("failed", cancellationToken: Cancel);
        release.Set();
        await _storage.CommitAsync(new StorageBatch());

        var state = With(refused, Here, "taken", 1);
        await KeepAsync(store, state);
        Assert.Equal(state, await LoadAsync(Store()));
    }

    [Fact]
    public async Task A_deleted_set_stays_deleted()
    {
        var store = Store();
        await KeepAsync(store, Large);
        await KeepAsync(store, With(Large, Here, "more", 1));
        // DistributedData's tombstone type is internal. Data of any other type takes the same code path.
        await KeepAsync(store, GSet.Create("deleted"));
        Assert.Empty(Deltas());
        Assert.Equal(GSet.Create("deleted"), await LoadAsync(Store()));
    }

    [Fact]
    public async Task Stale_deltas_are_ignored_after_an_older_version_has_replaced_the_state()
    {
        var store = Store();
        await KeepAsync(store, Large);
        await KeepAsync(store, With(Large, Here, "more", 1));
        var serializer = Sys.Serialization.FindSerializerForType(typeof(DurableDataEnvelope));
        await _storage.CommitAsync(new StorageBatch().Put(
            _storage.OpenColumnFamily("ddata"), Bytes(Key), serializer.ToBinary(new DurableDataEnvelope(GSet.Create("deleted")))));

        var next = Store();
        Assert.Equal(GSet.Create("deleted"), await LoadAsync(next));
        await KeepAsync(next, Large);
        Assert.Equal(Large, await LoadAsync(Store()));
    }

    [Theory]
    [FullTier]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Random_updates_merges_and_prunings_survive_crashes_and_restarts(int seed)
    {
        var random = new Random(seed);
        var (store, state) = (Store(), Large);
        var other = Large;
        for (var i = 0; i < 400; i++)
        {
            switch (random.Next(20))
            {
                case 0:
                    store = Store();
                    Assert.Equal(state, state = Assert.IsType<Replicated<AddWinsSet>>(await LoadAsync(store)));
                    break;
                case 1:
                    Watch(store);
                    Sys.Stop(store);
                    await ExpectTerminatedAsync(store, cancellationToken: Cancel);
                    goto case 0;
                case 2:
                    state = state.Merge(other);
                    break;
                case 3 when state.NeedPruningFrom(There):
                    state = state.Prune(There, Here);
                    other = state;
                    break;
                case < 8:
                    state = Changed(state, Here, set => set.Remove(set.Elements.ElementAt(random.Next(set.Elements.Count()))));
                    break;
                case < 12:
                    var delta = other.Change(There, (set, origin) => set.Add(origin, $"there {i}"));
                    other = other.Merge(delta.ResetDelta());
                    state = state.Merge(delta.Delta!);
                    break;
                default:
                    state = With(state, Here, $"here {i}", 1);
                    break;
            }

            await KeepAsync(store, state);
        }

        Assert.Equal(state, await LoadAsync(Store()));
    }

    protected override void AfterAll()
    {
        Shutdown(Deadline, verifySystemShutdown: true);
        _storage.Dispose();
        _directory.Dispose();
    }

    /// <summary>Applies an update as the replicator does.</summary>
    private static Replicated<AddWinsSet> Changed(Replicated<AddWinsSet> state, UniqueAddress node, Func<AddWinsSet, AddWinsSet> change) =>
        state.Merge(state.Change(node, (set, _) => change(set)).ResetDelta());

    private static Replicated<AddWinsSet> With(Replicated<AddWinsSet> state, UniqueAddress node, string text, int count)
    {
        for (var i = 0; i < count; i++)
            state = state.Merge(state.Change(node, (set, origin) => set.Add(origin, string.Create(CultureInfo.InvariantCulture, $"{text}, {i}"))).ResetDelta());
        return state;
    }

    private IActorRef Store() => Sys.ActorOf(Props.Create<DurableDataStore>(ConfigurationFactory.ParseString("write-behind = off")));

    private StoreReply Reply() => new("stored", "failed", TestActor);

    private async Task KeepAsync(IActorRef store, IReplicatedData state)
    {
        store.Tell(new Store(Key, new DurableDataEnvelope(state), Reply()), TestActor);
        await ExpectMsgAsync("stored", cancellationToken: Cancel);
    }

    private async Task<IReplicatedData> LoadAsync(IActorRef store)
    {
        store.Tell(LoadAll.Instance, TestActor);
        var loaded = await ExpectMsgAsync<LoadData>(cancellationToken: Cancel);
        await ExpectMsgAsync<LoadAllCompleted>(cancellationToken: Cancel);
        return Assert.Single(loaded.Data).Value.Data;
    }

    private byte[] Whole() => Assert.IsType<byte[]>(_storage.OpenColumnFamily("ddata").Get(Bytes(Key)));

    private List<byte[]> Deltas()
    {
        List<byte[]> deltas = [];
        _storage.OpenColumnFamily("ddata-deltas").Scan(from: [], (_, delta) =>
        {
            deltas.Add(delta.ToArray());
            return true;
        });
        return deltas;
    }
}
