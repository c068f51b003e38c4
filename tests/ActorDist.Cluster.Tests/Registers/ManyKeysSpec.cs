using System.Diagnostics;
using System.Globalization;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>
/// One hour's expiry on three replicas that hold a day of idempotency records. ACTORDIST_TEST_RECORDS sets their number, and the output has
/// the measurements. It measures its own process, so it runs alone.
/// </summary>
[FullTier]
[Collection(typeof(ManyKeysSpec))]
[CollectionDefinition(DisableParallelization = true)]
public sealed class ManyKeysSpec
{
    private const int Periods = 26;
    private const int BatchSize = 20_000;

    private static readonly string? Chosen = Environment.GetEnvironmentVariable("ACTORDIST_TEST_RECORDS");
    private static readonly int Records = int.Parse(Chosen ?? "200000", CultureInfo.InvariantCulture);
    private static readonly TimeSpan CollectAfter = TimeSpan.FromSeconds(Chosen is null ? 1 : 60);
    private static readonly TimeSpan Deadline = CollectAfter + TimeSpan.FromSeconds(60 + (Records / 20_000));
    private static readonly string[] Names = ["n1", "n2", "n3"];

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private TimeSpan _cpuTime;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_oldest_hour_leaves_every_disk_while_new_keys_are_written()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, RegisterNodes.Settings with { CollectAfter = CollectAfter });
        for (var period = 0; period < Periods - 1; period++)
            await nodes["n1"].Part<IdempotencyStore>().AdvanceAsync(period, Records);
        var proposer = nodes["n1"].Part<EngineOptions>().Self;
        foreach (var name in Names)
            await nodes.StopAsync(name);
        Load([.. Names.Select(nodes.StoragePath)], new Ballot(1, proposer, 1));
        var bytes = Directory.GetFiles(nodes.StoragePath("n1")).Sum(file => new FileInfo(file).Length);
        Report($"Loaded {Records} records of {bytes / Records} bytes");

        foreach (var name in Names)
            await nodes.StartAsync(name, Cancel);
        await UntilAsync(() => Task.FromResult(nodes.Running.All(node => node.Replicas.View.WaitingFor is null)));
        Report("Restarted");

        // Every thousandth expired record stands for the rest while the test waits, because a full scan would distort the measurement.
        var sample = new Stack<OpId>(Enumerable.Range(0, Records).Where(i => i % (1000 * Periods) == 0).Append(LastExpired).Select(IdOf));
        var keys = nodes["n1"].Part<IdempotencyStore>();
        await keys.AdvanceAsync(Periods - 1, Records);
        await UntilAsync(async () => await WriteAsync(nodes["n2"]) && (await keys.FindAsync(IdOf(LastExpired))).KeyRecord is null);
        Report($"Removed {Records / Periods} records");

        // The collector passes some records just before their removal, and finds those tombstones in its next pass. That may be the next
        // hour's, so this waits only for nine in ten.
        await UntilAsync(async () => await WriteAsync(nodes["n2"])
            && sample.Count(id => nodes.Running.Any(node => Holds(node, id))) <= sample.Count / 10);
        Report("Collected their tombstones");

        var expired = (LastExpired / Periods) + 1;
        await UntilAsync(() =>
        {
            var counts = nodes.Running.Select(Count).ToList();
            Report($"Counted {string.Join(", ", counts)} records and tombstones");
            return Task.FromResult(counts.TrueForAll(count => count.Live == Records - expired && count.Deleted <= expired / 10));
        });
    }

    private static int LastExpired => (Records - 1) / Periods * Periods;

    /// <summary>The IDs are in order, and otherwise as random as real ones.</summary>
    private static OpId IdOf(int record)
    {
        var step = ulong.MaxValue / (ulong)(Records + 1);
        var noise = Core.StableHash.Combine(1, (ulong)record);
        return new OpId((step * (ulong)(record + 1)) - (noise % step), Core.StableHash.Combine(2, noise));
    }

    private static void Load(string[] paths, Ballot ballot)
    {
        var storages = Array.ConvertAll(
            paths, path => NodeStorage.Open(path, new NodeStorageOptions(), static e => Environment.FailFast(e.Message, e)));
        foreach (var records in Enumerable.Range(0, Records).Select(record => Encode(record, ballot)).Chunk(BatchSize))
        {
            foreach (var storage in storages)
            {
                var registers = storage.OpenColumnFamily("registers");
                storage.Commit(records.Aggregate(new StorageBatch(), (batch, record) => batch.Put(registers, record.Key, record.Value)));
            }
        }

        Array.ForEach(storages, storage => storage.Dispose());
    }

    private static (byte[] Key, byte[] Value) Encode(int record, Ballot ballot)
    {
        var id = IdOf(record);
        var request = KeyedRequest.Of(BitConverter.GetBytes(id.Sequence));
        var content = new KeyRecord(request, record, BitConverter.GetBytes(id.Session), Period: record % Periods).Encode();
        var write = new OperationRecord(new OpId(id.Sequence | 1, (ulong)record), Settled: (ulong)record + 1, Version: 1, default);
        var state = new RegisterState(version: 1, forgotten: -1, exists: true, content, [write]).Encode();
        var stored = new RegisterRecord(ballot.Next(), ballot, state, ballot, default);
        return (AcceptorEncoding.Key(KeyRecordStateMachine.KeyOf(id)), AcceptorEncoding.Encode(stored));
    }

    /// <summary>Writes with a new key. The record is not a receipt, so it does not change the counts.</summary>
    private static async Task<bool> WriteAsync(RegisterNode node)
    {
        var request = new Cluster.Transactions.TransactionRequest([], Cluster.Transactions.TransactionText.Steps("incr a 1"), []);
        var answer = await node.Transactions.ExecuteAsync(request with { Name = $"{Guid.NewGuid()}" });
        Assert.True(answer.Outcome == OutcomeKind.Done, answer.Error);
        return true;
    }

    private static bool Holds(RegisterNode node, OpId id) =>
        node.Part<AcceptorStore>().ListKeys(KeyRecordStateMachine.KeyOf(id).Text, after: null, limit: 1).Count > 0;

    private static (int Live, int Deleted) Count(RegisterNode node)
    {
        var live = 0;
        var all = 0;
        RegisterKey? after = null;
        do
        {
            var (page, through) = node.Part<AcceptorStore>().List("receipt/", after, BatchSize, static (_, state) => state.Exists);
            live += page.Count(exists => exists);
            all += page.Count;
            after = through;
        }
        while (after is not null);
        return (live, all - live);
    }

    private static async Task UntilAsync(Func<Task<bool>> condition)
    {
        var waited = Stopwatch.StartNew();
        while (!await condition())
        {
            Assert.True(waited.Elapsed < Deadline, $"The condition did not hold within {Deadline}.");
            await Task.Delay(TimeSpan.FromMilliseconds(100), Cancel);
        }
    }

    private void Report(string step)
    {
        var cpuTime = Environment.CpuUsage.TotalTime - _cpuTime;
        var line = FormattableString.Invariant($"{step}: {_clock.Elapsed.TotalSeconds:0.0} s, CPU {cpuTime.TotalSeconds:0.0} s");
        var memory = $"heap {GC.GetTotalMemory(forceFullCollection: true) >> 20} MiB, resident {Environment.WorkingSet >> 20} MiB";
        TestContext.Current.TestOutputHelper!.WriteLine($"{line}, {memory}");
        _cpuTime = Environment.CpuUsage.TotalTime;
        _clock.Restart();
    }
}
