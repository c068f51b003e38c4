using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Tests.Consensus;
using ActorDist.Core.Transactions;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Transactions;

/// <summary>An interrupted tombstone collection has raised the version floor on n1 only, so majorities disagree on an absent key.</summary>
public sealed class VersionFloorTests
{
    private const long High = 2;
    private readonly TestCluster _cluster = new();

    public VersionFloorTests()
    {
        var other = new RegisterKey("register/other");
        _cluster.Reply(1, RegisterCommand.Put("a"u8), other);
        _cluster.Reply(1, RegisterCommand.Delete(), other);
        _cluster.Drop = envelope => envelope.Message is RegisterProtocol.RaiseFloor && Number(envelope.To) != 1;
        ReconfigurationTests.Collect(_cluster, 1, [other]);
        Assert.Equal([High, 0, 0], _cluster.Nodes.Select(node => node.Store.Meta.Floor.Version));
    }

    [Theory]
    [InlineData(StepKind.Deny)]
    [InlineData(StepKind.Lock)]
    internal void A_transaction_refused_at_the_higher_version_floor_can_never_lock_the_key(StepKind step)
    {
        var stamp = Read(3);
        Assert.True(Step(1, step, stamp) is VoteKind.Never or VoteKind.Forgotten);
        Assert.NotEqual(VoteKind.Voted, Step(3, StepKind.Lock, stamp));
    }

    [Fact]
    public void A_transaction_denied_at_the_lower_version_floor_can_never_lock_the_key()
    {
        var stamp = Read(1);
        for (var copy = 0; copy <= High; copy++)
        {
            Assert.Equal(VoteKind.Never, Step(3, StepKind.Deny, stamp));
            Assert.NotEqual(VoteKind.Voted, Step(3, StepKind.Lock, stamp));
        }
    }

    [Fact]
    public void A_transaction_denied_while_another_holds_the_lock_stays_denied()
    {
        var stamp = Read(1);
        Step(3, StepKind.Deny, Read(3), transaction: 8);
        var other = Read(3);
        Assert.Equal(VoteKind.Voted, Step(3, StepKind.Lock, other, transaction: 9));
        Assert.Equal(VoteKind.Never, Step(3, StepKind.Deny, stamp));
        Assert.Equal(VoteKind.Settled, Step(3, StepKind.Abort, other, transaction: 9));
        Assert.NotEqual(VoteKind.Voted, Step(3, StepKind.Lock, stamp));
    }

    [Fact]
    public void A_transaction_that_read_no_value_does_not_overwrite_one_with_the_same_version()
    {
        var stamp = Read(1);
        Run(3, RegisterCommand.Put("a"u8));
        Assert.Equal(stamp.Version, Run(3, RegisterCommand.Put("b"u8)).Version);
        Assert.Equal(VoteKind.Never, Step(3, StepKind.Lock, stamp));
    }

    [Fact]
    public void A_transaction_stays_denied_after_its_key_is_created_deleted_and_collected()
    {
        var stamp = Read(1);
        Run(3, RegisterCommand.Put("a"u8));
        Assert.Equal(VoteKind.Never, Step(3, StepKind.Deny, stamp));
        DeleteAndCollect();
        Assert.NotEqual(VoteKind.Voted, Step(3, StepKind.Lock, stamp));
    }

    [Fact]
    public void A_transaction_stays_denied_after_its_key_is_deleted_and_locked_by_another()
    {
        var stamp = Read(1) with { Version = 3 };
        Run(3, RegisterCommand.Put("a"u8));
        Assert.Equal(VoteKind.Never, Step(3, StepKind.Deny, stamp));
        Run(3, RegisterCommand.Delete());
        var other = Read(3);
        Assert.Equal(VoteKind.Voted, Step(3, StepKind.Lock, other, transaction: 9));
        Step(3, StepKind.Abort, other, transaction: 9);
        Assert.NotEqual(VoteKind.Voted, Step(3, StepKind.Lock, stamp));
    }

    [Fact]
    public void A_late_duplicate_must_look_up_its_idempotency_record_after_the_register_was_collected()
    {
        var put = new Command(new OpId(5, 5), RegisterCommand.Put("a"u8)) { Settled = KeyedRequest.Of("a"u8) };
        var first = Present(1, put);
        Assert.Equal(NameVerdict.LookAgain, first.Name);
        Assert.Equal(OutcomeKind.Done, Present(3, put).Kind);
        DeleteAndCollect();
        Assert.Equal(NameVerdict.LookAgain, Present(1, put with { Releases = first.Releases, MinVersion = first.RetryFrom }).Name);
        Assert.Null(_cluster.Value(1));
    }

    private Outcome Present(int node, Command command)
    {
        _cluster.Drop = Isolated(4 - node);
        var request = new RegisterRequest(Key, RequestPurpose.Command, command, _cluster.Now + 2000, Tag: null);
        _cluster.Step(_cluster[node], outbox => _cluster[node].Replica.Submit(_cluster.Now, request, outbox));
        _cluster.RunUntil(() => _cluster[node].Answers.ContainsKey(request));
        _cluster.DeliverAll();
        return _cluster[node].Answers[request];
    }

    private void DeleteAndCollect()
    {
        Assert.Equal(High, Run(3, RegisterCommand.Delete()).Version);
        _cluster.Drop = _ => false;
        ReconfigurationTests.Collect(_cluster, 3, [Key]);
        Assert.All(_cluster.Nodes, node => Assert.Null(node.Store.Load(Key, out _)));
    }

    private Stamp Read(int node) => TransactionDraft.StampOf(Run(node, RegisterCommand.Get()).State!);

    private VoteKind Step(int node, StepKind kind, Stamp stamp, ulong transaction = 7)
    {
        var wanted = new TransactionLock(
            new OpId(transaction, 1), [new Participant(Key.Text, stamp, true)], new PlannedWrite(true, "x"u8.ToArray()));
        return Vote.Decode(Run(node, new TransactionStep(kind, wanted, stamp).Encode()).Reply).Kind;
    }

    /// <summary>Runs a command on the majority of n2 and <paramref name="node"/>.</summary>
    private Outcome Run(int node, byte[] body)
    {
        _cluster.Drop = Isolated(4 - node);
        var outcome = _cluster.Run(node, body);
        _cluster.DeliverAll();
        Assert.Equal(OutcomeKind.Done, outcome.Kind);
        return outcome;
    }
}
