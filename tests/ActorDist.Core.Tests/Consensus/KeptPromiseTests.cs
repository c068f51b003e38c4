using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>The proposer caches no register. These tests show when its stored record lets it skip Prepare, and when it must not.</summary>
public sealed class KeptPromiseTests
{
    private readonly TestCluster _cluster = new(spares: 1, customize: (_, options) => options with { PreparedRegisters = 0 });

    public KeptPromiseTests() => _cluster.Reply(1, RegisterCommand.Increment(1));

    [Fact]
    public void EveryFurtherChange_TakesOneRound()
    {
        Assert.False(Prepares());
        Assert.False(Prepares());
        Assert.Equal("3", _cluster.Value(2));
    }

    [Fact]
    public void After_an_accept_times_out_the_next_write_prepares_again()
    {
        _cluster.Drop = Isolated(1);
        Assert.Equal(OutcomeKind.Unknown, _cluster.Run(1, RegisterCommand.Increment(1)).Kind);
        _cluster.DeliverAll();
        _cluster.Drop = _ => false;

        Assert.True(Prepares());
    }

    [Fact]
    public void After_a_crash_interrupts_an_accept_the_next_write_prepares_again()
    {
        _cluster.Drop = Isolated(1);
        _cluster.Begin(1, RegisterCommand.Increment(1));
        _cluster.DeliverAll();
        _cluster.Restart(_cluster[1]);
        _cluster.Drop = _ => false;

        Assert.True(Prepares());
    }

    [Fact]
    public void AnotherProposersPromise_IsNotUsed()
    {
        _cluster.Reply(2, RegisterCommand.Increment(1));

        Assert.True(Prepares());
        Assert.Equal("3", _cluster.Value(3));
    }

    [Fact]
    public void A_write_that_the_proposer_missed_is_not_overwritten()
    {
        _cluster.DeliverAll();
        _cluster.Drop = Isolated(1);
        _cluster.Reply(2, RegisterCommand.Increment(1));
        _cluster.DeliverAll();
        _cluster.Drop = _ => false;

        Assert.True(Prepares());
        Assert.Equal("3", _cluster.Value(3));
    }

    [Fact]
    public void A_promise_from_an_earlier_replica_set_does_not_count()
    {
        _cluster.Reconfigure(2, 1, 2, 4);

        Assert.True(Prepares());
        Assert.False(Prepares());
    }

    [Fact]
    public void No_stored_promise_is_used_during_a_change_of_the_replica_set()
    {
        _cluster.Drop = envelope => envelope.Message is Page;
        _cluster.Step(_cluster[2], outbox => _cluster[2].Replica.Reconfigure(_cluster.Now, [Member(1), Member(2), Member(4)], _cluster.NextSession(), outbox));
        _cluster.RunUntil(() => _cluster.Nodes.TrueForAll(node => node.Replica.Configuration.IsJoint));

        Assert.True(Prepares());
        Assert.True(Prepares());
    }

    /// <summary>Whether an increment on node 1 sends Prepare.</summary>
    private bool Prepares()
    {
        _cluster.DeliverAll();
        _cluster.Sent.Clear();
        _cluster.Reply(1, RegisterCommand.Increment(1));
        return _cluster.Sent.Exists(envelope => envelope.Message is Prepare prepare && prepare.Key == Key);
    }
}
