using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tests.Groups;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>One case for each ledger rule in docs/internals/scaling-requests.md. Every request adds one server.</summary>
public sealed class RequestLedgerTests
{
    private Snapshot _register = new(1, true, GroupStateEncoding.Encode(GroupRegister.With(GroupRegister.Configuration(max: 1000)).Group));

    private int Size => GroupStateEncoding.Decode(_register.Content).Desired;

    [Fact]
    public void A_copy_gets_the_first_decision_while_its_entry_is_open_or_closed()
    {
        var first = Send(1);
        Send(2);
        Assert.Equal(first, Send(1));
        Apply(new ScaleBatch([], [1], []));
        Assert.Equal(first, Send(1));
        Assert.Equal((1, 2), (first.Desired, Size));
    }

    [Fact]
    public void An_open_decision_is_neither_dropped_nor_cancelled()
    {
        var first = Send(1);
        Complete(2, 40);
        Apply(new ScaleBatch([], [], [1]));
        Assert.Equal((first, 40), (Send(1), Size));
    }

    [Fact]
    public void A_duplicate_at_the_watermark_is_not_applied_but_a_new_request_above_it_is()
    {
        Complete(1, 1);
        Complete(3, 26);
        Assert.Equal((ScaleStatus.Reserved, 25), (Send(1).Status, Size));
        Assert.Equal((ScaleStatus.Decided, 26), (Send(2).Status, Size));
    }

    [Fact]
    public void A_quiet_group_drops_its_old_entries_and_does_not_apply_their_copies()
    {
        const int Later = (int)RequestLedger.ClosedKeptMs + 11;
        Complete(1, 11);
        Complete(Later, Later);

        Assert.Equal((ScaleStatus.Reserved, 12), (Send(10).Status, Size));
        Assert.Equal((ScaleStatus.Decided, 12), (Send(11).Status, Size));
    }

    [Fact]
    public void The_watermark_never_falls()
    {
        Send(1);
        Complete(2, 30);
        Apply(new ScaleBatch([], [1], []));
        Assert.Equal((ScaleStatus.Reserved, 30), (Send(2).Status, Size));
    }

    [Fact]
    public void A_confirmation_is_valid_for_its_own_reservation_only()
    {
        Complete(2, 30);
        var reservation = Send(1).Reservation;
        Assert.Equal((ScaleStatus.Reserved, 29), (Send(1).Status, Size));
        Assert.Equal((ScaleStatus.Decided, 30), (Send(1, reservation).Status, Size));
        Apply(new ScaleBatch([], [1], []));

        // The entry is dropped. One late copy of the confirmation reserves again, and the next must not confirm that.
        Assert.Equal(ScaleStatus.Reserved, Send(1, reservation).Status);
        Assert.Equal((ScaleStatus.Reserved, 30), (Send(1, reservation).Status, Size));
    }

    [Fact]
    public void A_full_ledger_applies_nothing_until_an_entry_closes()
    {
        var excess = Enumerable.Range(100, 900).First(number => Send(number).Status == ScaleStatus.Full);
        Assert.Equal(excess - 100, Size);
        Apply(new ScaleBatch([], [100], []));
        Assert.Equal(ScaleStatus.Decided, Send(excess).Status);
    }

    [Fact]
    public void A_request_rejected_for_a_wrong_group_name_stays_rejected_if_resent_without_the_name()
    {
        Assert.Equal(GroupOutcome.NoSuchGroup, Send(1, name: "api").Outcome);
        Assert.Equal(GroupOutcome.NoSuchGroup, Send(1).Outcome);
        Assert.Equal((GroupOutcome.Done, 1), (Send(2, name: "web").Outcome, Size));
    }

    [Fact]
    public void Repeated_and_reordered_batches_apply_each_request_once_and_break_no_invariant()
    {
        var (random, decided) = (new Random(1), new HashSet<int>());
        for (var step = 0; step < 400; step++)
        {
            var number = 1 + random.Next(10 + (step / 4));
            var result = Send(number);
            // A node confirms a reservation only if the request's registers hold no outcome.
            if (result.Status == ScaleStatus.Reserved && !decided.Contains(number))
                result = Send(number, result.Reservation - random.Next(2));
            if (result.Status == ScaleStatus.Decided)
                decided.Add(number);
            Apply(new ScaleBatch([], [(ulong)random.Next(number + 1)], [(ulong)random.Next(number + 1)]));
            Assert.Equal(decided.Count, Size);
        }
    }

    private void Complete(int first, int last)
    {
        for (var number = first; number <= last; number++)
        {
            Send(number);
            Apply(new ScaleBatch([], [(ulong)number], []));
        }
    }

    /// <summary>The number is both the token and the sequence.</summary>
    private ScaleResult Send(int number, long confirms = 0, string? name = null) => Apply(new ScaleBatch(
        [new($"r{number}", (ulong)number, number, confirms, new GroupCommand.Scale(default, 1) { ExpectedName = name })], [], []))[0];

    private ScaleResult[] Apply(ScaleBatch batch)
    {
        var transition = new ScalingGroupStateMachine().Apply(_register, batch.Encode());
        _register = new Snapshot(_register.Version + 1, true, transition.Content);
        return batch.DecodeReply(transition.Reply.Span).Results;
    }
}
