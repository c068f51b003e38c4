using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Core.Tests.StateMachines.Receipts;

public sealed class ReceiptTests
{
    private RegisterState _state = RegisterState.Absent(0);

    [Fact]
    public void A_keyed_operation_applies_once_in_every_interleaving()
    {
        var search = new NamedOperationSearch(trustsItsLook: true);
        Assert.Null(search.Run());
        Assert.InRange(search.States, 500, int.MaxValue);
    }

    [Fact]
    public void It_applies_twice_if_the_release_count_is_read_after_the_lookup() =>
        Assert.Equal("applied 2 times", new NamedOperationSearch(trustsItsLook: false).Run());

    [Fact]
    public void Keyed_operations_are_not_evicted()
    {
        Present(1, RegisterCommand.Increment(5));
        for (ulong i = 1; i <= 3 * RegisterState.MaxOperations; i++)
            Apply(new Command(new OpId(9, i), RegisterCommand.Increment(1)) { Settled = 1 });
        Assert.Equal(Evaluation.Duplicate, Present(1, RegisterCommand.Increment(5)).Kind);
    }

    [Fact]
    public void A_register_full_of_keyed_operations_accepts_only_operations_without_a_key()
    {
        for (ulong i = 1; i <= RegisterState.MaxKeyedOperations; i++)
            Assert.Equal(Evaluation.Applied, Present(i, RegisterCommand.Increment(1)).Kind);
        Assert.Equal(Evaluation.NoRoom, Present(99, RegisterCommand.Increment(1)).Kind);
        Assert.Equal(Evaluation.Applied, Apply(new Command(new OpId(9, 1), RegisterCommand.Increment(1)) { Settled = 1 }).Kind);
    }

    [Fact]
    public void Short_lived_keys_have_places_that_other_keys_cannot_fill()
    {
        for (ulong i = 1; i <= RegisterState.MaxKeyedOperations; i++)
            Present(i, RegisterCommand.Increment(1));

        var admitted = Enumerable.Range(100, 20).Count(name => PresentShortLived((ulong)name).Kind == Evaluation.Applied);

        Assert.Equal(7, admitted);

        Evaluated PresentShortLived(ulong name) =>
            Apply(new Command(new OpId(name, name), RegisterCommand.Increment(1)) { Settled = KeyedRequest.ShortLived(0), IsRetry = true });
    }

    [Fact]
    public void A_retry_of_a_rejected_operation_gets_the_same_rejection()
    {
        Apply(new Command(new OpId(9, 1), RegisterCommand.Put("a"u8)) { Settled = 1 });
        var refused = Present(1, RegisterCommand.CompareAndSwap("b"u8, "c"u8));
        Apply(new Command(new OpId(9, 2), RegisterCommand.Put("b"u8)) { Settled = 1 });
        var again = Present(1, RegisterCommand.CompareAndSwap("b"u8, "c"u8));
        Assert.Equal(Evaluation.Duplicate, again.Kind);
        Assert.Equal(refused.Reply.Span, again.Reply.Span);
    }

    [Fact]
    public void Another_request_with_the_same_key_is_rejected()
    {
        Present(1, RegisterCommand.Increment(1));
        Assert.Equal(Evaluation.NameReused, Present(1, RegisterCommand.Increment(2)).Kind);
    }

    [Fact]
    public void A_recreated_register_requires_a_lookup_of_the_idempotency_record()
    {
        _state = RegisterState.Absent(1);
        Assert.Equal(Evaluation.LookAgain, Present(1, RegisterCommand.Increment(1)).Kind);
        Assert.Equal(Evaluation.Applied, Present(1, RegisterCommand.Increment(1), releases: 0).Kind);
    }

    [Fact]
    public void The_first_idempotency_record_stays_until_it_expires()
    {
        var machine = new KeyRecordStateMachine();
        var receipt = new KeyRecord(KeyedRequest.Of("a"u8), 3, "reply"u8.ToArray(), Period: 5);
        var written = machine.Apply(default, KeyRecordStateMachine.Write(receipt));
        var current = new Snapshot(1, Exists: true, written.Content);
        Assert.Equal(TransitionKind.Unchanged, machine.Apply(current, KeyRecordStateMachine.Write(receipt with { Version = 9 })).Kind);
        Assert.Equal(TransitionKind.Unchanged, machine.Apply(current, KeyRecordStateMachine.Remove(through: 4)).Kind);
        Assert.Equal(TransitionKind.Deleted, machine.Apply(current, KeyRecordStateMachine.Remove(through: 5)).Kind);
        var read = KeyRecord.Decode(machine.Apply(current, KeyRecordStateMachine.Get()).Reply);
        Assert.Equal((receipt.Request, 3, 5), (read.Request, read.Version, read.Period));
        Assert.Equal(receipt.Reply.Span, read.Reply.Span);
    }

    [Fact]
    public void A_period_ends_once_even_if_several_nodes_advance_it()
    {
        var machine = new KeyLedgerStateMachine();
        var ledger = machine.Apply(default, KeyLedgerStateMachine.Add(7));
        ledger = machine.Apply(new Snapshot(1, Exists: true, ledger.Content), KeyLedgerStateMachine.Advance(from: 0, count: 6));
        Assert.Equal(new KeyLedger(1, 6), KeyLedger.Decode(ledger.Reply.Span));
        Assert.Equal(
            TransitionKind.Unchanged,
            machine.Apply(new Snapshot(2, Exists: true, ledger.Content), KeyLedgerStateMachine.Advance(from: 0, count: 5)).Kind);
    }

    private Evaluated Present(ulong name, byte[] body, long? releases = null) => Apply(
        new Command(new OpId(name, name), body) { Settled = KeyedRequest.Of(body), IsRetry = true, Releases = releases });

    private Evaluated Apply(Command command)
    {
        var evaluation = new StateEvaluation(_state, new RegisterStateMachine());
        var answer = evaluation.Apply(command, since: null);
        _state = evaluation.Result();
        return answer;
    }
}
