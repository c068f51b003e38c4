using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>Which replicas get an accept immediately, and which may get it after a delay.</summary>
public sealed class SpareAcceptTests
{
    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 1)]
    [InlineData(9, 4)]
    public void A_quorum_gets_the_accept_immediately_and_the_others_may_get_it_later(int members, int spare)
    {
        var accepts = Put(new TestCluster(members) { Drop = envelope => envelope.MayWait });
        Assert.Equal(members - 1, accepts.Length);
        Assert.Equal(spare, accepts.Count(accept => accept.MayWait));
    }

    [Fact]
    public void A_dead_member_is_chosen_for_the_fast_quorum_only_once()
    {
        var cluster = new TestCluster { Drop = Isolated(2) };
        Assert.Equal(Id(2), Put(cluster).Single(accept => !accept.MayWait).To);
        Assert.Equal(Id(3), Put(cluster).Single(accept => !accept.MayWait).To);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void The_node_that_forwarded_a_write_is_in_the_fast_quorum(int door) =>
        Assert.Equal(Id(door), Put(new TestCluster(), Id(door)).Single(accept => !accept.MayWait).To);

    private static Envelope[] Put(TestCluster cluster, ReplicaId? door = null)
    {
        var command = new Command(cluster.NextOperation(), RegisterCommand.Put("a"u8));
        var request = new RegisterRequest(Key, RequestPurpose.Command, command, cluster.Now + 1000, Tag: null) { HandedOverBy = door };
        cluster.Sent.Clear();
        cluster.Step(cluster[1], outbox => cluster[1].Replica.Submit(cluster.Now, request, outbox));
        cluster.DeliverAll();
        Assert.Equal(OutcomeKind.Done, cluster[1].Answers[request].Kind);
        return [.. cluster.Sent.Where(envelope => envelope.Message is RegisterProtocol.Accept)];
    }
}
