using System.Text;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

/// <summary>What a node leaves at a register when it dies in the middle of a transaction, where only other transactions come by.</summary>
public sealed class DeadCoordinatorSpec(TransactSpec.Nodes nodes) : IClassFixture<TransactSpec.Nodes>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_lock_of_a_reader_is_ended_by_who_wants_to_write(bool isNamed)
    {
        var (name, dead) = ($"d{Guid.NewGuid():N}", nodes.All["n1"]);
        var (key, locks) = (TransactionPlan.Key(name), dead.Part<TransactionLocks>());
        await dead.Registers.PutAsync(name, "5"u8.ToArray());
        var (state, _) = await locks.ReadAsync(key, long.MaxValue);
        var reader = TransactionLocks.Create([new Participant(key.Text, TransactionDraft.StampOf(state!), IsWritten: false)]);
        Assert.Equal(VoteKind.Voted, Assert.Single(await locks.StepAllAsync(StepKind.Lock, reader))?.Kind);

        var answer = await nodes.All["n2"].Transactions.ExecuteAsync(
            new TransactionRequest([], TransactionText.Steps($"incr {name} -1; incr {name}-other 1"), []) { Name = isNamed ? name : null });

        Assert.True(answer.Outcome == OutcomeKind.Done, answer.Error);
        Assert.Equal("4", Encoding.UTF8.GetString((await dead.Registers.GetAsync(name)).Value.Span));
    }
}
