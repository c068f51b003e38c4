using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>Paged reads of a replica's registers, on real storage.</summary>
public sealed class AcceptorStoreTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();
    private readonly DataDirectory _directory;
    private readonly NodeStorage _storage;
    private readonly AcceptorStore _store;

    public AcceptorStoreTests()
    {
        _directory = DataDirectory.Open(_folder["n1"], "n1");
        _storage = NodeStorage.Open(_directory.StoragePath, new NodeStorageOptions(), _ => { });
        _store = new AcceptorStore(_storage, _directory, recentBytes: 0);
    }

    public void Dispose()
    {
        _storage.Dispose();
        _directory.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Pages_show_the_latest_saved_state_even_before_a_sync()
    {
        var random = new Random(1);
        SortedDictionary<RegisterKey, int> model = [];
        for (var step = 1; step <= 500; step++)
        {
            var (key, record) = (Key(random.Next(30)), random.Next(3) == 0 ? null : Holding(step));
            _store.Save(key, record);
            model[key] = record?.State.Length ?? 0;
            if (step % 97 == 0)
            {
                _store.Clear();
                model.Clear();
            }

            if (random.Next(15) == 0)
                _store.Sync();
            Assert.Equal(model.Where(pair => pair.Value > 0), Walk(random.Next(1, 9), random.Next(2000)));
        }
    }

    [Fact]
    public void A_page_of_large_registers_reads_no_more_than_it_returns()
    {
        for (var i = 0; i < 50; i++)
            _store.Save(Key(i), Holding(RegisterState.MaxContentBytes));
        _store.Sync();
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Equal(50, Walk(limit: 256, bytes: 1).Count);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 3 * 50 * RegisterState.MaxContentBytes);
        var first = _store.List("register/", after: null, 1000, StoredKey.From);
        var second = _store.List("register/", first.Through, 1000, StoredKey.From);
        Assert.Equal((32, 18, null), (first.Page.Count, second.Page.Count, second.Through));
    }

    [Fact]
    public void The_deletion_count_rises_once_a_tombstone_or_an_unreadable_state_is_synced()
    {
        _store.Save(Key(1), Holding(0));
        _store.Save(Key(2), RegisterRecord.Empty);
        _store.Sync();
        _store.Save(Key(1), RegisterRecord.Empty with { State = RegisterState.Absent(5).Encode() });
        _store.Save(Key(2), RegisterRecord.Empty with { State = new byte[] { 99 } });
        Assert.Equal(0, _store.Deletions);

        _store.Sync();

        Assert.Equal(2, _store.Deletions);
    }

    [Fact]
    public void Only_a_promise_that_no_write_follows_is_reported()
    {
        _store.Save(Key(1), RegisterRecord.Empty);
        _store.Save(Key(2), RegisterRecord.Empty);
        _store.Sync();
        Assert.Equal(0, _store.BarePromises.Check());

        _store.Save(Key(1), Holding(0));
        _store.Sync();

        Assert.Equal((1, 1), (_store.BarePromises.Check(), _store.BarePromises.Check()));
    }

    private static RegisterKey Key(int number) => new($"register/{number}");

    private static RegisterRecord Holding(int bytes)
    {
        var evaluation = new StateEvaluation(RegisterState.Absent(0), new RegisterStateMachine());
        evaluation.Apply(new Command(new OpId(1, 1), RegisterCommand.Put(new byte[bytes])), null);
        return RegisterRecord.Empty with { State = evaluation.Result().Encode() };
    }

    private List<KeyValuePair<RegisterKey, int>> Walk(int limit, int bytes)
    {
        List<KeyValuePair<RegisterKey, int>> seen = [];
        RegisterKey? after = null;
        do
        {
            var page = new RecordPage<RegisterKey, RegisterRecord>(limit, bytes, record => record.State.Length);
            _store.Fill(page, after);
            seen.AddRange(page.Records.Select(pair => KeyValuePair.Create(pair.Key, pair.Value.State.Length)));
            after = page.Through;
        }
        while (after is not null && seen.Count < 1000);
        return seen;
    }
}
