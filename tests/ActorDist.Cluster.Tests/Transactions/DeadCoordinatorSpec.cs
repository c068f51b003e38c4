using System.Text;
using ActorDist.Cluster.Registers.Collection;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Tests.Backups;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

/// <summary>Recovery from the locks that a coordinator leaves behind if it dies during a transaction.</summary>
public sealed class DeadCoordinatorSpec(TransactSpec.Nodes nodes) : IClassFixture<TransactSpec.Nodes>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_writer_clears_the_read_lock_of_a_dead_coordinator(bool isNamed)
    {
        var (name, dead) = ($"d{Guid.NewGuid():N}", nodes.All["n1"]);
        var (key, locks) = (TransactionPlan.Key(name), dead.Part<TransactionLocks>());
        await dead.Registers.PutAsync(name, "5"u8.ToArray());
        var reader = TransactionLocks.Create([new Participant(key.Text, await StampAsync(key), IsWritten: false)]);
        Assert.Equal(VoteKind.Voted, Assert.Single(await locks.SendStepAsync(StepKind.Lock, reader))?.Kind);

        var answer = await nodes.All["n2"].Transactions.ExecuteAsync(
            new TransactionRequest([], TransactionText.Steps($"incr {name} -1; incr {name}-other 1"), []) { Name = isNamed ? name : null });

        Assert.True(answer.Outcome == OutcomeKind.Done, answer.Error);
        Assert.Equal("4", Encoding.UTF8.GetString((await dead.Registers.GetAsync(name)).Value.Span));
    }

    [Theory]
    [InlineData(1, "old")]
    [InlineData(2, "new")]
    public async Task A_reader_commits_an_abandoned_transaction_only_if_all_participants_voted(int voted, string expected)
    {
        string[] names = [$"a{Guid.NewGuid():N}", $"b{Guid.NewGuid():N}"];
        foreach (var name in names)
            await nodes.All["n1"].Registers.PutAsync(name, "old"u8.ToArray());
        await VoteAsync(names, voted);

        foreach (var name in names)
            Assert.Equal(expected, Encoding.UTF8.GetString((await nodes.All["n2"].Registers.GetAsync(name)).Value.Span));
    }

    [Theory]
    [InlineData(1, 0, "old")]
    [InlineData(2, 0, "new")]
    [InlineData(2, 1, "new")]
    public async Task A_snapshot_has_all_or_nothing_of_its_transaction(int voted, int applied, string expected)
    {
        string[] names = [$"a{Guid.NewGuid():N}", $"b{Guid.NewGuid():N}"];
        foreach (var name in names)
            await nodes.All["n1"].Registers.PutAsync(name, "old"u8.ToArray());
        var transaction = await VoteAsync(names, voted);
        foreach (var participant in transaction.Participants.TakeLast(applied))
            await nodes.All["n1"].Part<TransactionLocks>().SendStepAsync(StepKind.Commit, transaction, [participant]);

        var snapshot = await SnapshotSpec.TakeAsync(nodes.All["n2"]);

        Assert.All(names, name => Assert.Equal(expected, snapshot[$"register/{name}"]));
    }

    [Fact]
    public async Task Commit_marks_that_only_some_registers_have_dropped_do_not_block_new_transactions()
    {
        var (full, other, locks) = ($"a{Guid.NewGuid():N}", $"b{Guid.NewGuid():N}", nodes.All["n1"].Part<TransactionLocks>());
        for (var i = 0; i < RegisterLocks.MaxOpen; i++)
        {
            var transaction = await VoteAsync([full, other], voted: 2);
            await locks.SendStepAsync(StepKind.Commit, transaction);
            await locks.SendStepAsync(StepKind.Forget, transaction, [transaction.Participants[1]]);
        }

        // A register also remembers its last operations, so push those out too.
        for (var i = 0; i < RegisterState.MaxOperations; i++)
        {
            var transaction = await VoteAsync([other], voted: 1);
            await nodes.All["n1"].Part<Settlements>().SettleAsync(transaction);
        }

        var answer = await nodes.All["n2"].Transactions.ExecuteAsync(new TransactionRequest([], TransactionText.Steps($"put {full} 1; put {other} 1"), []));

        Assert.True(answer.Outcome == OutcomeKind.Done, answer.Error);
    }

    [Fact]
    public async Task The_collector_removes_the_markers_of_a_dead_coordinator_without_the_usual_delay()
    {
        string[] names = [$"a{Guid.NewGuid():N}", $"b{Guid.NewGuid():N}"];
        var transaction = await VoteAsync(names, voted: 2);
        var locks = nodes.All["n1"].Part<TransactionLocks>();
        await locks.SendStepAsync(StepKind.Commit, transaction);
        Assert.Equal(2, await CountMarkersAsync());

        await nodes.All["n2"].Part<AbandonedLockHandler>()(transaction);

        Assert.Equal(0, await CountMarkersAsync());

        async Task<int> CountMarkersAsync() => (await locks.ReadAllAsync([.. names.Select(TransactionPlan.Key)], seesUncommitted: null))
            .Sum(register => register!.Value.Now.Locks?.Open.Count ?? 0);
    }

    [Fact]
    public async Task A_priority_claim_delays_writes_on_other_nodes_until_it_expires()
    {
        var (key, way) = (TransactionPlan.Key($"c{Guid.NewGuid():N}"), nodes.All["n2"].Part<WritePriority>());

        nodes.All["n1"].Part<WritePriority>().Announce(new Claim(1, [key]));

        await Eventually.HoldsAsync(() => !way.GiveAsync(key).IsCompleted);
        Assert.True(way.GiveAsync(TransactionPlan.Key("another")).IsCompleted);
        await Eventually.HoldsAsync(() => way.GiveAsync(key).IsCompleted);
    }

    private async Task<Stamp> StampAsync(RegisterKey key) =>
        TransactionDraft.StampOf((await nodes.All["n1"].Part<TransactionLocks>().ReadAllAsync([key], seesUncommitted: null))[0]!.Value.Now);

    /// <summary>Starts a transaction that writes "new" to the registers. Only the given number of them vote.</summary>
    private async Task<TransactionLock> VoteAsync(string[] names, int voted)
    {
        var locks = nodes.All["n1"].Part<TransactionLocks>();
        var transaction = TransactionLocks.Create(await Task.WhenAll(names.Select(TransactionPlan.Key).Select(async key =>
            new Participant(key.Text, await StampAsync(key), IsWritten: true))));
        var writes = transaction.Participants.ToDictionary(one => one.Key, _ => new PlannedWrite(Exists: true, "new"u8.ToArray()), StringComparer.Ordinal);
        var votes = await locks.SendStepAsync(StepKind.Lock, transaction, [.. transaction.Participants.Take(voted)], writes);
        Assert.All(votes, vote => Assert.Equal(VoteKind.Voted, vote?.Kind));
        return transaction;
    }
}
