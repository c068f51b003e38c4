using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

public sealed class CollectionTests
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public void ADeletedRegister_IsRemovedFromEveryReplica()
    {
        Delete();
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        Assert.All(_cluster.Nodes, node => Assert.Null(node.Store.Load(Key, out _)));
    }

    [Fact]
    public void A_recreated_register_has_a_higher_version()
    {
        Delete();
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        Assert.Equal(3, _cluster.Run(3, RegisterCommand.Put("new"u8)).Version);
    }

    [Fact]
    public void The_collecting_node_recreates_a_register_whose_tombstone_was_below_the_floor()
    {
        Delete();
        var busy = new RegisterKey("register/busy");
        for (var i = 0; i < 5; i++)
            _cluster.Run(2, RegisterCommand.Increment(1), key: busy);
        _cluster.Run(2, RegisterCommand.Delete(), key: busy);
        ReconfigurationTests.Collect(_cluster, 2, [Key, busy]);

        Assert.Equal(OutcomeKind.Done, _cluster.Run(2, RegisterCommand.Put("new"u8)).Kind);
    }

    [Fact]
    public void ALateAccept_DoesNotReviveIt()
    {
        List<Envelope> late = [];
        _cluster.Drop = envelope =>
        {
            if (envelope.Message is Prepare or Accept)
                late.Add(envelope);
            return false;
        };
        Delete();
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        foreach (var envelope in late.ToArray())
            _cluster.Deliver(envelope);
        _cluster.DeliverAll();
        Assert.All(_cluster.Nodes, node => Assert.Null(node.Store.Load(Key, out _)));
        Assert.Null(_cluster.Value(1));
    }

    [Fact]
    public void Nothing_is_collected_while_a_replica_is_down()
    {
        Delete();
        _cluster.Drop = Isolated(3);
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        Assert.Equal(CollectionPhase.GaveUp, _cluster[2].Replica.CollectionStatus.Phase);
        Assert.All(_cluster.Nodes, node => Assert.NotNull(node.Store.Load(Key, out _)));
    }

    [Fact]
    public void A_live_register_is_not_collected()
    {
        _cluster.Reply(1, RegisterCommand.Put("a"u8));
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        Assert.Equal(CollectionPhase.GaveUp, _cluster[2].Replica.CollectionStatus.Phase);
        Assert.Equal("a", _cluster.Value(3));
    }

    [Fact]
    public void The_next_collection_removes_a_tombstone_whose_Drop_message_was_lost()
    {
        Delete();
        _cluster.Drop = envelope => envelope.Message is Drop && Number(envelope.To) == 3;
        ReconfigurationTests.Collect(_cluster, 2, [Key]);
        Assert.NotNull(_cluster[3].Store.Load(Key, out _));
        _cluster.Drop = _ => false;
        ReconfigurationTests.Collect(_cluster, 3, [Key]);
        Assert.All(_cluster.Nodes, node => Assert.Null(node.Store.Load(Key, out _)));
        Assert.Null(_cluster.Value(1));
    }

    [Fact]
    public void ARecreation_BetweenConfirmationAndDrop_Survives()
    {
        Delete();
        _cluster.Drop = envelope => envelope.Message is FloorRaised;
        var node = _cluster[2];
        _cluster.Step(node, outbox => node.Replica.Collect(_cluster.Now, [Key], _cluster.Now + 2000, outbox));
        _cluster.RunUntil(() => node.Replica.CollectionStatus.Phase == CollectionPhase.RaisingFloor);
        _cluster.DeliverAll();
        _cluster.Drop = _ => false;
        Assert.Equal(RegisterStatus.Ok, _cluster.Reply(1, RegisterCommand.Put("new"u8)).Status);
        ReconfigurationTests.Collect(_cluster, 3, [Key]);
        Assert.Equal("new", _cluster.Value(2));
    }

    [Fact]
    public void A_selected_tombstone_is_collected_only_if_it_is_unchanged()
    {
        Delete();
        var first = Seen();
        Delete();
        Assert.False(IsCollected(first));
        Assert.True(IsCollected(Seen()));
    }

    [Fact]
    public void A_tombstone_stays_if_it_has_recorded_a_retry_since_it_was_selected()
    {
        Delete();
        var first = Seen();
        var retry = new RegisterRequest(Key, RequestPurpose.Command, new Command(_cluster.NextOperation(), RegisterCommand.Delete()) { IsRetry = true }, _cluster.Now + 2000, Tag: null);
        _cluster.Step(_cluster[1], outbox => _cluster[1].Replica.Submit(_cluster.Now, retry, outbox));
        _cluster.RunUntil(() => _cluster[1].Answers.ContainsKey(retry));
        _cluster.DeliverAll();
        Assert.Equal(first.Version, Seen().Version);
        Assert.False(IsCollected(first));
    }

    private Tombstone Seen() => Assert.NotNull(Tombstone.Of(Key, RegisterState.Decode(_cluster[2].Store.Load(Key, out _)!.State)));

    private bool IsCollected(Tombstone seen)
    {
        var node = _cluster[2];
        _cluster.Step(node, outbox => node.Replica.CollectUnchanged(_cluster.Now, [seen], _cluster.Now + 2000, outbox));
        _cluster.RunUntil(() => node.Replica.CollectionStatus.Phase is CollectionPhase.Done or CollectionPhase.GaveUp);
        _cluster.DeliverAll();
        return _cluster.Nodes.Exists(one => one.Store.Load(Key, out _) is null);
    }

    private void Delete()
    {
        Assert.Equal(RegisterStatus.Ok, _cluster.Reply(1, RegisterCommand.Put("old"u8)).Status);
        Assert.Equal(RegisterStatus.Ok, _cluster.Reply(1, RegisterCommand.Delete()).Status);
        _cluster.DeliverAll();
    }
}
