using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Repair;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>Kinds whose records do not store the previous chosen state.</summary>
public sealed class SingleStateRecordTests
{
    public static TheoryData<string> Kinds => [nameof(StaleReadSupport.BetweenWrites), nameof(StaleReadSupport.Never)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_record_stores_one_state(string support)
    {
        var cluster = WithTwoWrites(Enum.Parse<StaleReadSupport>(support));

        Assert.All(cluster.Nodes, node => Assert.True(node.Store.Load(Key, out _)!.ChosenState.IsEmpty));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void After_a_restart_a_stale_read_asks_a_quorum_instead_of_denying_the_register(string support)
    {
        var cluster = WithTwoWrites(Enum.Parse<StaleReadSupport>(support));
        cluster.Restart(cluster[3]);

        Assert.Equal("2", ValueOf(ReadStale(cluster, 3)));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_stale_read_never_returns_a_state_that_only_a_minority_has(string support)
    {
        var cluster = WithTwoWrites(Enum.Parse<StaleReadSupport>(support));
        cluster.Drop = Isolated(1);
        Assert.Equal(OutcomeKind.Unknown, cluster.Run(1, RegisterCommand.Increment(1)).Kind);

        Assert.Equal(OutcomeKind.Failed, ReadStale(cluster, 1).Kind);
    }

    [Fact]
    public void Between_writes_a_stale_read_needs_no_peer()
    {
        var cluster = WithTwoWrites(StaleReadSupport.BetweenWrites);
        cluster.RunUntil(() => cluster.Sent.Exists(envelope => envelope.Message is ChosenNotice));
        cluster.DeliverAll();
        cluster.Drop = Isolated(3);

        Assert.Equal("2", ValueOf(ReadStale(cluster, 3)));
    }

    [Fact]
    public void A_kind_without_stale_reads_sends_no_chosen_notices()
    {
        var cluster = WithTwoWrites(StaleReadSupport.Never);
        cluster.RunUntil(() => cluster[1].Replica.NextWake == long.MaxValue);

        Assert.DoesNotContain(cluster.Sent, envelope => envelope.Message is ChosenNotice);
    }

    [Fact]
    public void A_replica_reports_only_the_replaced_state_as_chosen_and_only_if_it_is_new_enough()
    {
        var machines = new StateMachineSet(new Machine(StaleReadSupport.BetweenWrites));
        var acceptor = new Acceptor(new MemoryStore(), new ChosenMarks(8), new RegisterDigest(4), machines);
        var first = new Ballot(1, Id(1), 1);
        var second = first.Next();
        acceptor.Accept(new Accept(Key, first, "chosen"u8.ToArray(), Chosen: Ballot.None));
        acceptor.Accept(new Accept(Key, second, "proposed"u8.ToArray(), Chosen: first));

        var sample = Assert.IsType<ChosenSample>(ReadAtLeast(first));
        Assert.Equal((first, "chosen"), (sample.Chosen, Encoding.UTF8.GetString(sample.State.Span)));
        Assert.IsType<Sample>(ReadAtLeast(second));

        Message ReadAtLeast(Ballot enough) => acceptor.Read(new Read(Key, Round: 1, Known: Ballot.None) { Enough = enough }).Message;
    }

    internal static ReplicaOptions With(ReplicaOptions options, StaleReadSupport support) =>
        options with { Machines = new StateMachineSet(new Machine(support)) };

    private static TestCluster WithTwoWrites(StaleReadSupport support)
    {
        var cluster = new TestCluster(customize: (_, options) => With(options, support));
        cluster.Reply(1, RegisterCommand.Increment(1));
        cluster.Reply(1, RegisterCommand.Increment(1));
        cluster.DeliverAll();
        return cluster;
    }

    private static Outcome ReadStale(TestCluster cluster, int node) =>
        cluster.Run(node, RegisterCommand.Get(), purpose: RequestPurpose.StaleRead);

    private static string ValueOf(Outcome outcome) => Encoding.UTF8.GetString(RegisterReply.Decode(outcome.Reply).Value.Span);

    private sealed class Machine(StaleReadSupport support) : IStateMachine
    {
        private readonly RegisterStateMachine _register = new();

        public string Kind => _register.Kind;

        public StaleReadSupport StaleReads => support;

        public bool IsRead(ReadOnlySpan<byte> body) => _register.IsRead(body);

        public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body) => _register.Apply(current, body);
    }
}
