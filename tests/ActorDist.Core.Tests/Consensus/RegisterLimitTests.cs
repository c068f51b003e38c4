using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Core.Tests.Consensus;

public sealed class RegisterLimitTests
{
    [Fact]
    public void A_full_queue_of_operations_rejects_more_and_drains()
    {
        var cluster = new TestCluster(customize: (_, options) => options with { MaxWaiting = 2 });
        var calls = Enumerable.Range(0, 4).Select(_ => cluster.Begin(1, RegisterCommand.Increment(1))).ToArray();
        cluster.RunUntil(() => calls.All(call => call() is not null));

        Assert.Equal([OutcomeKind.Done, OutcomeKind.Done, OutcomeKind.Done, OutcomeKind.Failed], calls.Select(call => call()!.Value.Kind));
        Assert.Equal("3", cluster.Value(1));
    }

    [Fact]
    public void A_register_that_an_earlier_release_filled_with_committed_readers_is_readable()
    {
        var open = Enumerable.Range(1, RegisterLocks.MaxOpen - 1 + RegisterLocks.MaxReaders)
            .Select(id => new TransactionLock(new OpId((ulong)id, 1), [new Participant("register/a", default, false)], Write: null)).ToArray();
        var stored = new RegisterState(1, -1, exists: true, "a"u8.ToArray(), [], new RegisterLocks(0, null, [], open)).Encode();

        Assert.Equal(open.Length, RegisterState.Decode(stored).Locks!.Open.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(TransactionLock.MaxParticipants)]
    public void A_register_full_of_read_locks_commits_them_all_and_admits_more(int registers)
    {
        var cluster = new TestCluster(members: 1);
        cluster.Reply(1, RegisterCommand.Put(new byte[RegisterState.MaxContentBytes]));
        var stamp = new Stamp(1, 0);
        Participant[] participants = [.. Enumerable.Range(0, registers).Select(i => new Participant($"register/{i:D503}", stamp, false))];
        var readers = Enumerable.Range(1, 100).TakeWhile(id => Step(StepKind.Lock, id) == VoteKind.Voted).ToArray();
        Assert.InRange(readers.Length, registers == 1 ? RegisterLocks.MaxOpen : 8, RegisterLocks.MaxOpen);

        Assert.All(readers, id => Assert.Equal(VoteKind.Settled, Step(StepKind.Commit, id)));
        cluster.Restart(cluster[1]);
        Assert.Equal(VoteKind.Busy, Step(StepKind.Lock, 101));
        Assert.All(readers, id => Step(StepKind.Forget, id));
        Assert.Equal(VoteKind.Voted, Step(StepKind.Lock, 101));

        VoteKind Step(StepKind kind, int id)
        {
            var transaction = new TransactionLock(new OpId((ulong)(2 * id) + 1001, 1), participants, Write: null);
            return Vote.Decode(cluster.Run(1, new TransactionStep(kind, transaction, stamp).Encode()).Reply).Kind;
        }
    }
}
