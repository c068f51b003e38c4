using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Core.Tests.Transactions;

public sealed class TransactionTests
{
    [Fact]
    public void A_state_survives_encoding_and_keeps_the_first_format_if_it_has_no_locks()
    {
        var held = new TransactionLock(new OpId(7, 1), [new Participant("register/a", new Stamp(3, 1), true)], new PlannedWrite(true, "x"u8.ToArray()));
        var locks = new RegisterLocks(2, held, [], [held with { Write = null }]);
        var state = new RegisterState(3, -1, exists: true, "a"u8.ToArray(), [], locks);
        var decoded = RegisterState.Decode(state.Encode()).Locks!;
        Assert.Equal((2, "register/a"), (decoded.Fence, decoded.Writer!.Participants[0].Key));
        Assert.Equal("x"u8, decoded.Writer.Write!.Content.Span);
        Assert.Single(decoded.Open);
        Assert.Equal(1, new RegisterState(3, -1, exists: true, "a"u8.ToArray(), []).Encode().Span[0]);
    }

    [Fact]
    public void Each_transaction_of_a_group_gets_its_own_version()
    {
        var three = new TransactionLock(new OpId(7, 3), [new Participant("register/a", new Stamp(5, 0), true)], new PlannedWrite(true, "x"u8.ToArray()));
        var register = Step(new RegisterState(5, -1, exists: true, "a"u8.ToArray(), []), StepKind.Lock, three, VoteKind.Voted);
        Assert.Equal(5, register.Version);
        register = Step(register, StepKind.Commit, three, VoteKind.Settled);
        Assert.Equal(8, register.Version);
        Assert.Equal("x"u8, register.Content.Span);
        Step(register, StepKind.Commit, three, VoteKind.Nothing);
    }

    [Fact]
    public void The_next_vote_removes_the_commit_marker_of_a_finished_transaction()
    {
        var (over, next) = (Of(7, version: 0), Of(8, version: 1));
        var register = Step(Step(RegisterState.Absent(0), StepKind.Lock, over, VoteKind.Voted), StepKind.Commit, over, VoteKind.Settled);
        Assert.Equal(over.Transaction, Assert.Single(register.Locks!.Open).Transaction);
        register = Step(register, StepKind.Lock, next, VoteKind.Voted, over.Transaction);
        Assert.Empty(register.Locks!.Open);
        Assert.Equal(next.Transaction, register.Locks.Writer!.Transaction);

        // A late Deny step still learns that the transaction committed.
        Step(register, StepKind.Deny, over, VoteKind.Voted);

        static TransactionLock Of(ulong session, long version) =>
            new(new OpId(session, 1), [new Participant("register/a", new Stamp(version, 0), true)], new PlannedWrite(true, "x"u8.ToArray()));
    }

    /// <summary>
    /// The lock's holder has already told its client the next version. A late request of the denied transaction must still fail.
    /// </summary>
    [Theory]
    [InlineData(StepKind.Commit, true, 1)]
    [InlineData(StepKind.Commit, false, 1)]
    [InlineData(StepKind.Abort, true, 1)]
    internal void Denying_another_transaction_keeps_the_version_until_the_lock_is_released(StepKind end, bool isWritten, long version)
    {
        var (holder, denied) = (Of(7, isWritten), Of(8, isWritten: true));
        var register = Step(RegisterState.Absent(0), StepKind.Lock, holder, VoteKind.Voted);
        register = Step(register, StepKind.Deny, denied, VoteKind.Never);
        Assert.Equal(0, register.Version);
        register = Step(register, end, holder, VoteKind.Settled);
        Assert.Equal(version, register.Version);
        Step(new RegisterState(register.Version, register.Forgotten, register.Exists, register.Content, []), StepKind.Lock, denied, VoteKind.Never);

        static TransactionLock Of(ulong session, bool isWritten) =>
            new(new OpId(session, 1), [new Participant("register/a", new Stamp(0, 0), isWritten)], isWritten ? new PlannedWrite(true, "x"u8.ToArray()) : null);
    }

    /// <summary>A plan may be based on a very old state. Only a retry of the step can follow a vote whose record was evicted.</summary>
    [Fact]
    public void A_first_Lock_step_gets_a_certain_refusal_although_records_were_evicted()
    {
        var machine = new RegisterStateMachine();
        var register = RegisterState.Absent(0);
        for (var client = 1UL; client <= 2 * RegisterState.MaxOperations; client++)
        {
            var write = new StateEvaluation(register, machine);
            write.Apply(new Command(new OpId(client, 1), RegisterCommand.Increment(1)), since: null);
            register = write.Result();
        }

        var late = new TransactionLock(new OpId(999, 1), [new Participant("register/a", new Stamp(1, 0), IsWritten: true)], new PlannedWrite(true, "x"u8.ToArray()));
        var step = new TransactionStep(StepKind.Lock, late, late.Participants[0].Stamp).Encode();
        Assert.Equal(VoteKind.Never, Answer(isRetry: false, since: null));
        Assert.Equal(VoteKind.Forgotten, Answer(isRetry: true, since: 1));
        Assert.Equal(VoteKind.Forgotten, Answer(isRetry: false, since: 1));
        Step(register, StepKind.Deny, late, VoteKind.Forgotten);

        VoteKind Answer(bool isRetry, long? since) => Vote.Decode(
            new StateEvaluation(register, machine).Apply(new Command(new OpId(99, 1), step) { IsRetry = isRetry }, since).Reply).Kind;
    }

    private static RegisterState Step(RegisterState register, StepKind kind, TransactionLock transaction, VoteKind expected, params OpId[] spent)
    {
        var evaluation = new StateEvaluation(register, new RegisterStateMachine());
        var step = new TransactionStep(kind, transaction, transaction.Participants[0].Stamp) { Spent = spent };
        Assert.Equal(expected, Vote.Decode(evaluation.Apply(new Command(new OpId(99, 1), step.Encode()), since: null).Reply).Kind);
        return evaluation.Result();
    }
}
