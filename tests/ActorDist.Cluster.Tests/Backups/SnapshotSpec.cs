using System.Text;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;
using Xunit;
using static ActorDist.Cluster.Backups.Snapshots.SnapshotRequest.Types;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class SnapshotSpec
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [FullTier]
    public async Task Transfers_and_their_idempotency_records_are_all_in_or_all_out()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancellation);

        // Several pages lie between the two accounts.
        for (var i = 0; i < 12; i++)
            await nodes["n1"].Registers.PutAsync($"m{i}", new byte[60_000]);
        using var stop = new CancellationTokenSource(2 * Timeout);
        var acknowledged = 0;
        var load = Task.WhenAll(nodes.Running.Select(async node =>
        {
            while (!stop.IsCancellationRequested)
            {
                var transfer = new TransactionRequest([], TransactionText.Steps("incr a -1; incr z 1"), []) { Name = $"{Guid.NewGuid()}" };
                if ((await node.Transactions.ExecuteAsync(transfer)).Outcome == OutcomeKind.Done)
                    Interlocked.Increment(ref acknowledged);
            }
        }));
        try
        {
            for (var (round, before) = (0, 0); round < 12; round++)
            {
                await Eventually.HoldsAsync(() => Volatile.Read(ref acknowledged) > before);
                before = Volatile.Read(ref acknowledged);
                var snapshot = await TakeAsync(nodes[$"n{(round % 3) + 1}"]);

                var records = snapshot.Keys.Count(key => key.StartsWith("transaction/", StringComparison.Ordinal));
                Assert.Equal(($"-{records}", $"{records}"), (snapshot["register/a"], snapshot["register/z"]));
                Assert.InRange(records, before, int.MaxValue);
            }
        }
        finally
        {
            await stop.CancelAsync();
            await load;
        }
    }

    [Fact]
    [FullTier]
    public async Task A_majority_is_enough_even_if_the_coordinator_missed_writes()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancellation);
        await nodes["n3"].Registers.PutAsync("town", "old"u8.ToArray());
        await nodes.StopAsync("n3");
        await nodes["n1"].Registers.PutAsync("town", "new"u8.ToArray());
        var stale = await nodes.StartAsync("n3", Cancellation);
        await Eventually.HoldsAsync(() => stale.Replicas.View.WaitingFor is null && stale.Knows("n1"));
        await nodes.StopAsync("n2");

        Assert.Equal("new", (await TakeAsync(stale))["register/town"]);
    }

    [Fact]
    public async Task The_barrier_of_a_dead_coordinator_ends_and_its_snapshot_is_rejected()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancellation);
        Assert.Empty((await AskAsync(nodes["n1"], "dead", Step.Hold)).Error);

        Assert.Equal(OutcomeKind.Done, (await nodes["n1"].Registers.PutAsync("later", "x"u8.ToArray())).Outcome);

        Assert.Contains("write barrier", (await AskAsync(nodes["n1"], "dead", Step.Release)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replica_limits_its_open_snapshots_and_checks_the_replica_set()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancellation);
        var node = nodes["n1"];
        Assert.Contains("different replica set", (await AskAsync(node, "0", Step.Hold, epoch: 99)).Error, StringComparison.Ordinal);
        for (var i = 1; i < SnapshotActor.MaxViews; i++)
            Assert.Empty((await AskAsync(node, $"{i}", Step.Hold)).Error);
        Assert.Contains("already serving", (await AskAsync(node, "more", Step.Hold)).Error, StringComparison.Ordinal);

        ActorOf(node).Tell(new SnapshotRequest { Id = "1", Step = Step.Close });

        Assert.Empty((await AskAsync(node, "more", Step.Hold)).Error);
        Assert.Contains("closed", (await AskAsync(node, "1", Step.Read)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_snapshot_fails_if_no_majority_takes_part()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancellation);
        await (await ActorOf(nodes["n1"]).ResolveOne(Timeout, Cancellation)).GracefulStop(Timeout);

        var error = await Assert.ThrowsAsync<BackupException>(() => EntriesAsync(nodes["n1"]));

        Assert.Contains("n1: no answer", error.Message, StringComparison.Ordinal);
    }

    /// <summary>The values in a snapshot, by key.</summary>
    internal static async Task<Dictionary<string, string>> TakeAsync(RegisterNode node)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in await EntriesAsync(node))
        {
            if (RegisterState.Decode(entry.Register.State.Memory) is { Exists: true } state)
                values.Add(entry.Register.Key, Encoding.UTF8.GetString(state.Content.Span));
        }

        return values;
    }

    /// <summary>The registers of a snapshot, as a backup stores them.</summary>
    internal static async Task<List<ActorDist.Cluster.Backups.Schema.Entry>> EntriesAsync(RegisterNode node)
    {
        List<ActorDist.Cluster.Backups.Schema.Entry> entries = [];
        await SnapshotsOf(node).ReadAsync(entries.Add, onCut: null, Cancellation);
        return entries;
    }

    private static RegisterSnapshots SnapshotsOf(RegisterNode node) =>
        new(node.Part<ActorSystem>(), node.Part<ReplicaEngine>(), node.Part<NodeDirectory>());

    private static ActorSelection ActorOf(RegisterNode node) => node.Part<ActorSystem>().ActorSelection($"/user/{SnapshotActor.Name}");

    private static async Task<SnapshotReply> AskAsync(RegisterNode node, string id, Step step, long epoch = 1)
    {
        // An engine call completes once the replica set is on the disk.
        var cluster = await node.Part<ReplicaEngine>().CallAsync((engine, _) => engine.Cluster);
        return await ActorOf(node).Ask<SnapshotReply>(
            new SnapshotRequest { Id = id, Step = step, Cluster = cluster, Epoch = epoch }, Timeout, Cancellation);
    }
}
