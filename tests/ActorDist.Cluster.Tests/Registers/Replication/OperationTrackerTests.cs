using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Tests.Consensus;
using Xunit;
using Schema = ActorDist.Cluster.Registers.Schema;

namespace ActorDist.Cluster.Tests.Registers.Replication;

/// <summary>
/// A forwarded operation can be answered by the preferred proposer and by a local hedge. These tests cover the orders of the two
/// replies.
/// </summary>
public sealed class OperationTrackerTests : IReplicaChannel
{
    private const long Patience = 2000;
    private static readonly RegisterSettings Settings = new(
        3, TimeSpan.FromMilliseconds(Patience), TimeSpan.FromMilliseconds(100), 100, 100, 1 << 20, TimeSpan.Zero);

    private readonly List<Schema.Frame> _sent = [];
    private readonly Outbox _outbox = new();
    private readonly Replica _replica;
    private readonly OperationTracker _desk;
    private readonly OutgoingFrames _frames;
    private readonly Operation _operation;

    public OperationTrackerTests()
    {
        var options = new EngineOptions(
            Member(1), 1, new StateMachineSet(new RegisterStateMachine(), new ConfigurationStateMachine()), Settings,
            fatal => throw new InvalidOperationException("the engine ended", fatal));
        _frames = new OutgoingFrames(options.Self, this) { Cluster = "test" };
        _desk = new OperationTracker(
            options, _frames, new NodeEventLog(
                "n1", 1, EventSettings.Usual, TimeProvider.System), new ChosenFeed(), new ArchiveCandidates());
        _replica = new Replica(options.ReplicaOptions("test"), new MemoryStore());
        _replica.Install(0, Configuration.Stable(1, [Member(1), Member(2), Member(3)]), _outbox);
        _operation = Operations().First(operation =>
        {
            _desk.Take(operation, _replica, 0, _outbox);
            _frames.Flush(0);
            return _sent.Any(frame => frame.Forwards.Count > 0);
        });
    }

    [Fact]
    public async Task A_success_of_the_preferred_proposer_answers_the_operation()
    {
        Reply(OutcomeKind.Done, 10);
        Assert.Equal(OutcomeKind.Done, (await _operation.Task).Outcome.Kind);
        Assert.False(_operation.IsHedged);
    }

    [Fact]
    public void A_reply_to_a_forward_from_before_a_restart_answers_no_later_operation()
    {
        var options = new EngineOptions(
            Member(1), 2, new StateMachineSet(new RegisterStateMachine()), Settings, fatal => Assert.Fail(fatal.Message));
        var restarted = new OperationTracker(
            options, _frames, new NodeEventLog("n1", 2, EventSettings.Usual, TimeProvider.System), new ChosenFeed(), new ArchiveCandidates());
        var later = Operations().First();
        restarted.Take(later, _replica, 10, _outbox);

        restarted.TakeReply(new Schema.ForwardReply { Number = _operation.ForwardNumber, Kind = (int)OutcomeKind.Done }, _replica, 20, _outbox);
        Assert.False(later.IsAnswered);

        restarted.TakeReply(new Schema.ForwardReply { Number = later.ForwardNumber, Kind = (int)OutcomeKind.Done }, _replica, 30, _outbox);
        Assert.True(later.IsAnswered);
    }

    [Theory]
    [InlineData(OutcomeKind.Done, 0L)]
    [InlineData(OutcomeKind.Unknown, null)]
    public void A_success_of_the_preferred_proposer_counts_as_quorum_contact(OutcomeKind there, long? contact)
    {
        Reply(there, 10);
        Assert.Equal(contact, _replica.LastQuorumContact);
    }

    [Fact]
    public async Task A_failure_before_the_hedge_causes_a_local_proposal()
    {
        Reply(OutcomeKind.Failed, 10);
        Assert.False(_operation.Task.IsCompleted);
        AnswerHere(OutcomeKind.Done, 20);
        Assert.Equal(OutcomeKind.Done, (await _operation.Task).Outcome.Kind);
    }

    [Fact]
    public async Task After_a_hedge_a_remote_failure_waits_for_the_hedges_outcome()
    {
        Hedge();
        Reply(OutcomeKind.Failed, 150);
        Assert.False(_operation.Task.IsCompleted, "the hedge may still apply");
        AnswerHere(OutcomeKind.Done, 200);
        Assert.Equal(OutcomeKind.Done, (await _operation.Task).Outcome.Kind);
    }

    [Theory]
    // The columns are the preferred proposer's outcome, the hedge's outcome, and the reported outcome.
    [InlineData(OutcomeKind.Done, OutcomeKind.Failed, OutcomeKind.Done)]
    [InlineData(OutcomeKind.Failed, OutcomeKind.Failed, OutcomeKind.Failed)]
    [InlineData(OutcomeKind.Unknown, OutcomeKind.Failed, OutcomeKind.Unknown)]
    [InlineData(OutcomeKind.Failed, OutcomeKind.Unknown, OutcomeKind.Unknown)]
    [InlineData(OutcomeKind.Unknown, OutcomeKind.Unknown, OutcomeKind.Unknown)]
    [InlineData(OutcomeKind.Done, OutcomeKind.Unknown, OutcomeKind.Unknown)]
    [InlineData(null, OutcomeKind.Failed, OutcomeKind.Unknown)]
    [InlineData(null, OutcomeKind.Unknown, OutcomeKind.Unknown)]
    [InlineData(null, OutcomeKind.Done, OutcomeKind.Done)]
    public async Task After_a_hedge_an_operation_fails_only_if_both_attempts_failed(
        OutcomeKind? there, OutcomeKind here, OutcomeKind expected)
    {
        Hedge();
        if (there is { } kind)
            Reply(kind, 150);
        AnswerHere(here, 200);
        Assert.Equal(expected, (await _operation.Task).Outcome.Kind);
    }

    [Fact]
    public void The_hedge_waits_longer_while_the_proposer_is_still_sending_messages()
    {
        for (var now = 100; now <= 1000; now += 100)
        {
            Assert.False(_operation.IsHedged);
            _desk.Heard(Preferred, now - 50);
            Tick(now);
        }

        Assert.True(_operation.IsHedged);
    }

    [Fact]
    public void The_hedge_starts_early_if_the_proposer_falls_silent()
    {
        _desk.Heard(Preferred, 1);
        Tick(300);
        Assert.False(_operation.IsHedged);
        Tick(400);
        Assert.True(_operation.IsHedged);
    }

    [Fact]
    public void A_proposer_that_one_operation_finds_silent_causes_all_operations_to_hedge()
    {
        _desk.Heard(Preferred, 1);
        var later = Take(2);
        Tick(101);
        Assert.False(_operation.IsHedged);
        Tick(102);
        Assert.True(later.IsHedged && _operation.IsHedged);
    }

    [Theory]
    [InlineData(false, 10, 1500, false)]
    [InlineData(false, 10, 11_010, true)]
    [InlineData(false, 400, 1500, true)]
    [InlineData(true, 10, 1500, true)]
    public void A_reachable_proposer_that_makes_no_progress_is_bypassed_for_a_while(
        bool doesOthers, long takesHere, long later, bool isPreferred)
    {
        var other = Take(10);
        if (doesOthers)
            _desk.TakeReply(new Schema.ForwardReply { Number = other.ForwardNumber, Kind = (int)OutcomeKind.Done }, _replica, 50, _outbox);
        _desk.Heard(Preferred, 950);
        Tick(1000);
        AnswerHere(OutcomeKind.Done, 1000 + takesHere);
        _desk.Heard(Preferred, later);
        Assert.Equal(isPreferred, Take(later).ForwardedTo == Preferred);
    }

    [Theory]
    [InlineData("register", false, 1)]
    [InlineData("register", true, 3)]
    [InlineData("lock", false, 3)]
    public void Plain_registers_share_one_preferred_proposer_unless_spreading_is_on(string kind, bool isByKey, int proposers)
    {
        var affinity = new Affinity(isByKey, new StateMachineSet(new RegisterStateMachine()));
        Assert.Equal(proposers, Enumerable.Range(1, 100).Select(name => affinity.Preferred(new RegisterKey($"{kind}/{name}"), _replica.Configuration, Member(1).Id)).Distinct().Count());
    }

    [Fact]
    public void Slow_replies_lengthen_the_delay_before_a_hedge()
    {
        Reply(OutcomeKind.Done, 300);
        var next = Take(1000);
        Tick(1899);
        Assert.False(next.IsHedged);
        Tick(1900);
        Assert.True(next.IsHedged);
    }

    void IReplicaChannel.Send(ReplicaId to, Schema.Frame frame) => _sent.Add(frame);

    private ReplicaId Preferred => ReplicaWire.Decode(_sent.Single(frame => frame.Forwards.Count > 0).To);

    private static Member Member(ulong number) => new(new ReplicaId(0, number), $"n{number}");

    private static IEnumerable<Operation> Operations() => Enumerable.Range(1, 100).Select(number => new Operation(
        new RegisterKey($"register/{number}"), RegisterCommand.Put("a"u8), named: null, read: null, stays: false, Patience));

    private Operation Take(long now)
    {
        var next = new Operation(_operation.Key, RegisterCommand.Put("b"u8), named: null, read: null, stays: false, Patience);
        _desk.Take(next, _replica, now, _outbox);
        return next;
    }

    private void Hedge()
    {
        Tick(100);
        Assert.True(_operation.IsHedged);
    }

    private void Tick(long now) => _desk.Tick(_replica, now, _outbox);

    private void Reply(OutcomeKind kind, long now) => _desk.TakeReply(
        new Schema.ForwardReply { Number = _operation.ForwardNumber, Kind = (int)kind, Reason = "there" }, _replica, now, _outbox);

    private void AnswerHere(OutcomeKind kind, long now) => _desk.Complete(
        new Completion(_operation.AsRequest(0), new Outcome(kind, null, default, "here")), _replica, now, _outbox);
}
