using System.Text;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Backups;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>Acknowledged keys on real replicas. Each theory writes the register "a" with a plain put, and with a transaction.</summary>
public sealed class AcknowledgedKeySpec
{
    private const long Year = 365L * 24 * 3600 * 1_000_000;

    public static TheoryData<bool> InTransaction => [false, true];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task Concurrent_and_late_copies_apply_once_and_leave_no_other_register(bool inTransaction)
    {
        await using var nodes = await StartAsync(3);
        List<string> keys = [];
        for (var version = 1; version <= 20; version++)
        {
            var key = Key(nodes["n1"], client: 1);
            keys.Add(key);
            var copies = await Task.WhenAll(nodes.Running.Append(nodes["n1"]).Select(node => WriteAsync(node, key, inTransaction)));
            Assert.Equal([(OutcomeKind.Done, version)], copies.Distinct());
        }

        foreach (var key in keys)
            await WriteAsync(nodes["n2"], key, inTransaction);

        Assert.Equal(20, (await nodes["n3"].Registers.GetAsync("a")).Version);
        Assert.Empty(Stored(nodes["n1"], "receipt/"));
        Assert.Empty(Stored(nodes["n1"], "transaction/"));
    }

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task A_result_that_is_never_acknowledged_is_archived_and_replayed(bool inTransaction)
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        var first = Key(node, client: 1);
        await WriteAsync(node, first, inTransaction);

        // These are more records than a register can hold.
        foreach (var clients in Enumerable.Range(2, 800).Chunk(50))
            await Task.WhenAll(clients.Select(client => WriteAsync(node, Key(node, client), inTransaction)));

        Assert.Equal((OutcomeKind.Done, 1), await WriteAsync(node, first, inTransaction));
        Assert.Equal(801, (await node.Registers.GetAsync("a")).Version);
    }

    [Theory]
    [FullTier]
    [MemberData(nameof(InTransaction))]
    public async Task A_late_copy_does_not_recreate_a_collected_register_after_the_clock_went_back(bool inTransaction)
    {
        await using var nodes = await StartAsync(1, RegisterNodes.Settings with { CollectAfter = TimeSpan.FromMilliseconds(100) });
        var node = nodes["n1"];
        Advance(node, Year);
        var put = Key(node, client: 1);
        await WriteAsync(node, put, inTransaction);
        await node.Registers.DeleteAsync("a", idempotencyKey: Key(node, client: 1));
        Advance(node, 2 * CallHistory.Lag);
        await Eventually.HoldsAsync(() => Stored(node, "register/a").Count == 0);
        node = await RestartAsync(nodes);

        Assert.Equal(OutcomeKind.Failed, (await WriteAsync(node, put, inTransaction)).Outcome);
        Assert.False((await node.Registers.GetAsync("a")).IsOk);
        Assert.Equal(OutcomeKind.Done, (await WriteAsync(node, Key(node, client: 2), inTransaction)).Outcome);
    }

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task An_attempt_behind_the_stored_horizon_succeeds_with_a_new_report(bool inTransaction)
    {
        await using var nodes = await StartAsync(1);
        for (var i = 0; i < 3; i++)
        {
            Advance(nodes["n1"], Year);
            await WriteAsync(nodes["n1"], Key(nodes["n1"], client: 1), inTransaction: false);
        }

        var node = await RestartAsync(nodes);
        var keys = node.Part<AcknowledgedKeys>();
        var key = Key(node, client: 2);
        Assert.Equal(OutcomeKind.Failed, (await WriteAsync(node, key, inTransaction)).Outcome);

        Assert.Null(keys.Receive(key, $"{keys.Clock}.0"));

        Assert.Equal((OutcomeKind.Done, 4), await WriteAsync(node, key, inTransaction));
    }

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task A_call_from_a_clock_that_was_ahead_is_settled_after_a_restart_of_all_nodes(bool inTransaction)
    {
        await using var nodes = await StartAsync(1);
        Advance(nodes["n1"], Year);
        var open = Key(nodes["n1"], client: 1);
        var storage = nodes["n1"].Part<NodeDisk>().Storage;
        await Eventually.HoldsAsync(() => SavedKeyClock.Load(storage)?.Time > KnownClients.WallTime + Year / 2);

        var node = await RestartWithClockAsync(nodes);

        Assert.Equal((OutcomeKind.Done, 1), await WriteAsync(node, open, inTransaction));
    }

    [Theory]
    [InlineData(1300, 5300)]
    [InlineData(200, 5000)]
    public void A_saved_clock_counts_the_downtime_and_never_goes_back(long wallTime, long expected) =>
        Assert.Equal(expected, new SavedKeyClock(Time: 5000, WallTime: 1000).At(wallTime));

    [Fact]
    [FullTier]
    public async Task Nodes_follow_the_key_clock_that_is_furthest_ahead()
    {
        await using var nodes = await StartAsync(3);
        Advance(nodes["n2"], Year);
        var ahead = nodes["n2"].Part<AcknowledgedKeys>().Clock;

        await Eventually.HoldsAsync(async () =>
        {
            await Task.WhenAll(nodes.Running.Select(node => node.Registers.IncrementAsync("any")));
            return nodes.Running.All(node => node.Part<AcknowledgedKeys>().Clock >= ahead);
        });
    }

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task A_restored_register_keeps_the_records_of_its_keys(bool inTransaction)
    {
        await using var lost = await StartAsync(1);
        var acknowledged = Key(lost["n1"], client: 1);
        await WriteAsync(lost["n1"], acknowledged, inTransaction);
        var open = Key(lost["n1"], client: 1);
        await WriteAsync(lost["n1"], open, inTransaction);

        // A transaction drops the acknowledged record only when it settles, which a stale read shows.
        await Eventually.HoldsAsync(async () => (await lost["n1"].Registers.GetAsync("a", ReadMode.Stale)).Version == 2);
        var backup = (await SnapshotSpec.EntriesAsync(lost["n1"])).Single(entry => entry.Register.Key is "register/a");
        var plan = new RestorePlan(BackupOrigin.OtherCluster, default, new());
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var node = nodes["n1"];

        await PartOf(node).RestoreAsync(backup, plan, Cancel);
        Assert.Equal(OutcomeKind.Unknown, (await WriteAsync(node, acknowledged, inTransaction)).Outcome);
        Assert.Equal((OutcomeKind.Done, 2), await WriteAsync(node, open, inTransaction));
        Assert.Equal(2, (await node.Registers.GetAsync("a")).Version);
    }

    [Theory]
    [FullTier]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_late_copy_does_not_recreate_a_register_that_the_lost_cluster_had_collected(bool isOfflineBackup)
    {
        var settings = RegisterNodes.Settings with { CollectAfter = TimeSpan.FromMilliseconds(100) };
        await using var lost = await RegisterNodes.StartAsync(1, settings, services => services.AddBackups(), Cancel);
        await using var found = await RegisterNodes.StartAsync(1, RegisterNodes.Settings, services => services.AddBackups(), Cancel);
        var node = await RestartAsync(lost);
        var put = Key(node, client: 1);
        await WriteAsync(node, put, inTransaction: false);
        await node.Registers.DeleteAsync("a", idempotencyKey: Key(node, client: 1));
        Advance(node, 2 * CallHistory.Lag);
        await Eventually.HoldsAsync(() => Stored(node, "register/a").Count == 0);
        using var file = new MemoryStream();
        if (isOfflineBackup)
        {
            var data = node.Part<NodeDisk>().Directory.Path;
            await lost.StopAsync("n1");
            await OfflineBackup.SaveAsync(data, file, progress: null, Cancel);
        }
        else
        {
            await node.Part<IBackups>().SaveAsync(file, progress: null, Cancel);
        }

        file.Position = 0;
        node = await RestartAsync(found);
        await node.Part<IBackups>().RestoreAsync(file, progress: null, Cancel);

        Assert.Equal(OutcomeKind.Failed, (await WriteAsync(node, put, inTransaction: false)).Outcome);
        Assert.False((await node.Registers.GetAsync("a")).IsOk);
    }

    [Fact]
    public async Task Transactions_on_both_sides_of_the_reply_limit_are_replayed()
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        for (var length = 170; length <= 215; length += 5)
        {
            var steps = string.Join("; ", "abcde".Select(letter => $"put {new string(letter, length)} x"));
            var request = new TransactionRequest([], TransactionText.Steps(steps), []) { Name = Key(node, client: 1) };
            await node.Transactions.ExecuteAsync(request);

            var again = await node.Transactions.ExecuteAsync(request);

            Assert.Equal([1, 1, 1, 1, 1], again.Responses.Select(response => response.Version));
        }
    }

    [Theory]
    [InlineData("actordist-auto.0.orders.ack.77")]
    [InlineData("actordist-auto.0.ack")]
    [InlineData("shop.0.ack.1.5.5")]
    public void Other_keys_that_contain_the_marker_keep_their_meaning(string key) => Assert.False(AcknowledgedKey.IsMarked(key));

    [Fact]
    public void A_node_forgets_idle_clients_and_keeps_active_ones()
    {
        var known = new KnownClients();
        known.Learn(new ClientProgress(0, At: 9, LowestOpen: 9));
        for (ulong client = 1; client <= 3 * KnownClients.ClientsPerGeneration; client++)
        {
            known.Learn(new ClientProgress(client, 1, 1));
            known.Learn(new ClientProgress(0, 1, 1));
        }

        Assert.Null(known.Find(1));
        Assert.Equal(9, known.Find(0)?.LowestOpen);
    }

    [Theory]
    [MemberData(nameof(InTransaction))]
    public async Task Acknowledged_records_are_dropped_whichever_node_takes_the_calls(bool inTransaction)
    {
        await using var nodes = await StartAsync(3);
        foreach (var node in nodes.Running)
        {
            for (var i = 0; i < 5; i++)
                await WriteAsync(node, Key(node, client: 1), inTransaction);

            // A transaction drops the acknowledged record when it settles, which is after its answer.
            await Eventually.HoldsAsync(async () => (await StateAsync(node)).Keyed.Count() == 1);
        }
    }

    [Theory]
    [FullTier]
    [MemberData(nameof(InTransaction))]
    public async Task After_a_collection_every_node_rejects_old_attempts_on_a_new_register(bool inTransaction)
    {
        await using var nodes = await StartAsync(3, RegisterNodes.Settings with { CollectAfter = TimeSpan.FromMilliseconds(100) });
        var first = nodes["n1"];
        var old = Key(first, client: 1);
        await first.Registers.IncrementAsync("a");
        await first.Registers.DeleteAsync("a");
        await Eventually.HoldsAsync(() => nodes.Running.All(node => Stored(node, "register/a").Count == 0));

        await PartOf(first).RaiseKeyHorizonAsync(first.Part<AcknowledgedKeys>().Clock);
        foreach (var node in nodes.Running)
        {
            Advance(node, 2 * CallHistory.Lag);
            Assert.NotEqual(OutcomeKind.Done, (await WriteAsync(node, old, inTransaction)).Outcome);
        }

        Advance(first, Year);
        var ofInvalidEpoch = Key(first, client: 2).Replace(".0.ack.", ".999.ack.", StringComparison.Ordinal);
        Assert.NotEqual(OutcomeKind.Done, (await WriteAsync(first, ofInvalidEpoch, inTransaction)).Outcome);
        Assert.False((await first.Registers.GetAsync("a")).IsOk);

        var created = await WriteAsync(first, Key(first, client: 3), inTransaction);
        await WriteAsync(first, old, inTransaction);
        Assert.Equal((OutcomeKind.Done, (await first.Registers.GetAsync("a")).Version), created);
    }

    [Fact]
    [FullTier]
    public async Task A_tombstone_is_collected_only_once_its_horizon_is_old_and_stored()
    {
        await using var nodes = await StartAsync(2, RegisterNodes.Settings with { OperationTimeout = TimeSpan.FromSeconds(2) });
        var keys = nodes["n1"].Part<AcknowledgedKeys>();
        var plain = new Tombstone(new RegisterKey("register/a"), Version: 2, OpId.None);

        Assert.Equal([plain], await keys.PrepareCollectionAsync([plain, plain with { CallHorizon = keys.Clock + Year }]));

        await nodes.StopAsync("n2");
        Assert.Equal([plain], await keys.PrepareCollectionAsync([plain, plain with { CallHorizon = 1 }]));
    }

    [Fact]
    public async Task The_overdue_results_of_transactions_are_archived()
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        for (var client = 1; client <= 20; client++)
            await WriteAsync(node, Key(node, client), inTransaction: true);
        Advance(node, 2 * CallHistory.Lag);

        await WriteAsync(node, Key(node, client: 21), inTransaction: true);

        await Eventually.HoldsAsync(() => Stored(node, "receipt/").Count > 0);
    }

    [Fact]
    public async Task No_transaction_is_planned_on_a_register_that_is_full_of_records()
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        await WriteAsync(node, Key(node, client: 1), inTransaction: false);
        var record = (await StateAsync(node)).Keyed.Single();
        var register = new RegisterKey("register/a");
        var states = new Dictionary<string, RegisterState>(StringComparer.Ordinal)
        {
            [register.Text] = new(1, forgotten: -1, exists: true, default, [.. Enumerable.Repeat(record, 600)]),
        };
        var request = new TransactionRequest([], TransactionText.Steps("put a x"), []) { Name = Key(node, client: 2) };

        Assert.Null(await node.Part<AcknowledgedPuts>().PlanAsync([new GroupMember(request, Keyed: null)], register, states));
    }

    [Fact]
    public async Task A_false_condition_is_replayed_after_it_has_become_true()
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        var request = new TransactionRequest(TransactionText.Conditions("a exists"), TransactionText.Steps("put a x"), [])
        {
            Name = Key(node, client: 1),
        };
        await node.Transactions.ExecuteAsync(request);
        await node.Registers.IncrementAsync("a");

        var again = await node.Transactions.ExecuteAsync(request);

        Assert.Equal((OutcomeKind.Done, false), (again.Outcome, again.Succeeded));
    }

    [Fact]
    public async Task Copies_that_queue_among_transactions_without_keys_apply_once()
    {
        await using var nodes = await StartAsync(1);
        var node = nodes["n1"];
        var key = Key(node, client: 1);
        var unkeyed = new TransactionRequest([], TransactionText.Steps("put a x; put b y"), []);
        var keyed = unkeyed with { Name = key };
        TransactionRequest[] requests = [unkeyed, unkeyed, keyed, keyed, unkeyed];

        await Task.WhenAll(requests.Select(node.Transactions.ExecuteAsync));

        Assert.Equal(4, (await node.Registers.GetAsync("a")).Version);
        await Assert.ThrowsAsync<FormatException>(() => node.Transactions.FindAsync(key));
    }

    private static async Task<RegisterState> StateAsync(RegisterNode node)
    {
        var entry = (await SnapshotSpec.EntriesAsync(node)).Single(entry => entry.Register.Key is "register/a");
        return RegisterState.Decode(entry.Register.State.Memory);
    }

    private static Task<RegisterNodes> StartAsync(int count, RegisterSettings? settings = null) =>
        RegisterNodes.StartAsync(count, Cancel, settings);

    /// <summary>The node forgets its clients' reports and its key clock, like a replica that never saw them.</summary>
    private static async Task<RegisterNode> RestartAsync(RegisterNodes nodes)
    {
        var node = nodes["n1"];
        var keeper = await node.Part<ActorSystem>().ActorSelection($"/user/{KeyClockKeeper.Name}").ResolveOne(Eventually.Patience, Cancel);
        await keeper.GracefulStop(Eventually.Patience);
        var storage = node.Part<NodeDisk>().Storage;
        var wallClock = new SavedKeyClock(KnownClients.WallTime, KnownClients.WallTime);
        Assert.True(wallClock.TrySave(storage));
        await Eventually.HoldsAsync(() => SavedKeyClock.Load(storage) == wallClock);
        return await RestartWithClockAsync(nodes);
    }

    private static async Task<RegisterNode> RestartWithClockAsync(RegisterNodes nodes)
    {
        await nodes.StopAsync("n1");
        var node = await nodes.StartAsync("n1", Cancel);
        await Eventually.HoldsAsync(() => node.Replicas.View.WaitingFor is null);
        return node;
    }

    private static void Advance(RegisterNode node, long microseconds)
    {
        var clients = node.Part<EngineOptions>().Clients;
        clients.AdvanceClockTo(clients.Now + microseconds);
    }

    /// <summary>A new key, which acknowledges all earlier calls of its client.</summary>
    private static string Key(RegisterNode node, int client)
    {
        var number = node.Part<AcknowledgedKeys>().Clock;
        return $"actordist-auto.0.ack.{client:x}.{number}.{number}";
    }

    private static async Task<(OutcomeKind Outcome, long? Version)> WriteAsync(RegisterNode node, string key, bool inTransaction)
    {
        if (inTransaction)
        {
            var request = new TransactionRequest([], TransactionText.Steps("put a x; put b y"), []) { Name = key };
            var answer = await node.Transactions.ExecuteAsync(request);
            return (answer.Outcome, answer.Responses is [var first, _] ? first.Version : null);
        }

        var result = await node.Registers.PutAsync("a", Encoding.UTF8.GetBytes(key), idempotencyKey: key);
        return (result.Outcome, result.Version);
    }

    private static List<RegisterKey> Stored(RegisterNode node, string prefix) =>
        [.. node.Part<AcceptorStore>().ListKeys(prefix, after: null, 100)];

    private static RegisterPart PartOf(RegisterNode node) =>
        new(node.Consensus, node.Part<ReplicaEngine>(), node.Part<EngineOptions>(), node.Part<IdempotencyStore>(), TimeProvider.System);
}
