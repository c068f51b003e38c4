using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;
using Xunit;

namespace ActorDist.Cluster.Tests.Quorum;

/// <summary>Compares the quorum store's disk storage with a model, also after the storage is reopened.</summary>
public sealed class QuorumStoreTests : IDisposable
{
    private static readonly ReplicaId[] Targets = [new(1, 1), new(1, 2), new(ulong.MaxValue, 0)];
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Random_operations_match_the_model(int seed)
    {
        var random = new Random(seed);
        var keys = Enumerable.Range(0, 40).Select(i => new QuorumKey("b", $"k{i}")).ToArray();
        var model = new Dictionary<ReplicaId, SortedDictionary<QuorumKey, ulong>>();
        var storage = Open();
        var store = new QuorumStore(storage);
        for (var step = 0; step < 600; step++)
        {
            var hintFor = random.Next(3) == 0 ? Targets[random.Next(Targets.Length)] : (ReplicaId?)null;
            var held = Held(model, hintFor);
            var key = keys[random.Next(keys.Length)];
            switch (random.Next(8))
            {
                case <= 3:
                    held[key] = (ulong)step;
                    Assert.Equal(store.DurableCommit + 1, store.Save(hintFor, key, Record(held[key])));
                    break;
                case 4:
                    held.Remove(key);
                    store.Save(hintFor, key, record: null);
                    break;
                case 5:
                    store.Sync();
                    break;
                case 6 when random.Next(10) == 0:
                    store.Sync();
                    storage.Dispose();
                    storage = Open();
                    store = new QuorumStore(storage);
                    break;
                default:
                    Compare(store, hintFor, held, random);
                    break;
            }

            Assert.Equal(
                Targets.Where(target => Held(model, target).Count > 0).ToDictionary(target => target, target => (long)Held(model, target).Count),
                store.Hints);
        }

        storage.Dispose();
    }

    [Fact]
    public void Only_synced_objects_and_metadata_survive_a_restart()
    {
        var key = new QuorumKey("b/k");
        using (var storage = Open())
        {
            var store = new QuorumStore(storage);
            store.Save(hintFor: null, key, Record(1));
            store.SaveMeta(new QuorumMeta(10_000, new HybridTimestamp(5, 1)));
            store.Sync();
            Assert.Equal(1, store.DurableCommit);
            store.Save(hintFor: null, key, Record(2));
            store.SaveMeta(new QuorumMeta(20_000, default));
        }

        using var again = Open();
        var reopened = new QuorumStore(again);
        Assert.Equal(1UL, reopened.Load(hintFor: null, key, out var commit)!.Epoch);
        Assert.Equal(0, commit);
        Assert.Equal(new QuorumMeta(10_000, new HybridTimestamp(5, 1)), reopened.Meta);
    }

    [Fact]
    public void The_layout_survives_a_restart()
    {
        var ring = new ReplicaRing([new Member(new ReplicaId(1, 2), "n1"), new Member(new ReplicaId(3, 4), "n2")]);
        var buckets = new BucketSet(new BucketOptions { N = 2 }, [new("carts", new BucketOptions { N = 1 })]);
        using (var storage = Open())
        {
            var store = new QuorumStore(storage);
            store.SaveMeta(QuorumMeta.New with { Layout = buckets.LayoutOn(ring) });
            store.Sync();
        }

        using var again = Open();
        var layout = new QuorumStore(again).Meta.Layout;
        Assert.NotNull(layout);
        Assert.Equal(ring.Members, layout.Ring.Members);
        Assert.Equal(2, layout.DefaultN);
        Assert.Equal(1, layout.BucketN["carts"]);
    }

    [Fact]
    public void Reading_a_page_of_large_objects_allocates_memory_for_that_page_only()
    {
        const int Bytes = 1_000_000;
        using var storage = Open();
        var store = new QuorumStore(storage);
        for (var i = 0; i < 10; i++)
            store.Save(hintFor: null, new QuorumKey($"b/{i}"), Record(1, Bytes));
        store.Sync();
        var before = GC.GetAllocatedBytesForCurrentThread();

        var page = store.Page(hintFor: null, after: null, objects: 256, Bytes, out _);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 3 * Bytes);
        Assert.Equal((2, page.Records[1].Key), (page.Records.Count, page.Through));
    }

    [Fact]
    public void An_unreadable_record_stops_the_node_instead_of_counting_as_absent()
    {
        var key = new QuorumKey("b/k");
        using var storage = Open();
        storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("quorum"), QuorumKeys.Encode(hintFor: null, key), new byte[] { 1, 99 }));
        var store = new QuorumStore(storage);
        var failure = Assert.Throws<StorageFailedException>(() => store.Load(hintFor: null, key, out _));
        Assert.Contains("object 'b/k' cannot be read", failure.Message, StringComparison.Ordinal);
    }

    private static void Compare(QuorumStore store, ReplicaId? hintFor, SortedDictionary<QuorumKey, ulong> held, Random random)
    {
        var first = (ulong)random.NextInt64() * (ulong)random.Next(2);
        var last = random.Next(2) == 0 ? ulong.MaxValue : first + (ulong)random.NextInt64() / 2;
        var limit = random.Next(1, 12);
        QuorumKey? after = null;
        List<(QuorumKey, ulong)> seen = [];
        while (true)
        {
            var page = store.Scan(hintFor, first, last, after, limit, out _);
            seen.AddRange(page.Select(pair => (pair.Key, pair.Value.Epoch)));
            if (page.Count < limit)
                break;
            after = page[^1].Key;
        }

        Assert.Equal(held.Where(pair => pair.Key.Hash >= first && pair.Key.Hash <= last).Select(pair => (pair.Key, pair.Value)), seen);
        foreach (var (key, epoch) in held)
            Assert.Equal(epoch, store.Load(hintFor, key, out _)!.Epoch);
    }

    private static SortedDictionary<QuorumKey, ulong> Held(
        Dictionary<ReplicaId, SortedDictionary<QuorumKey, ulong>> model, ReplicaId? hintFor)
    {
        var place = hintFor ?? default;
        if (!model.TryGetValue(place, out var held))
            model.Add(place, held = []);
        return held;
    }

    private static QuorumRecord Record(ulong epoch, int bytes = 3) => new(epoch, VersionedObject.Write(
        BucketMode.Siblings, held: null, CausalContext.None, new Content(new byte[bytes], IsDeleted: false),
        new Origin(new ReplicaId(7, 7), 1), default));

    private NodeStorage Open() => NodeStorage.Open(_directory["n1"], new NodeStorageOptions(), _ => { });
}
