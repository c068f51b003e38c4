using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>A proposer with no register in memory: when its own record spares it the first round, and when it must not.</summary>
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
    public void AnAcceptThatWasGivenUp_IsNotBuiltOn()
    {
        _cluster.Drop = Isolated(1);
        Assert.Equal(OutcomeKind.Unknown, _cluster.Run(1, RegisterCommand.Increment(1)).Kind);
        _cluster.DeliverAll();
        _cluster.Drop = _ => false;

        Assert.True(Prepares());
    }

    [Fact]
    public void AnAcceptThatACrashCutShort_IsNotBuiltOn()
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
    public void AChangeThatWasNotHeardOf_IsNotOverwritten()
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
    public void APromiseOfOtherReplicas_DoesNotCount()
    {
        _cluster.Reconfigure(2, 1, 2, 4);

        Assert.True(Prepares());
        Assert.False(Prepares());
    }

    [Fact]
    public void WhileReplicasCopy_NoRecordIsBuiltOn()
    {
        _cluster.Drop = envelope => envelope.Message is Page;
        _cluster.Step(_cluster[2], outbox => _cluster[2].Replica.Reconfigure(_cluster.Now, [Member(1), Member(2), Member(4)], _cluster.NextSession(), outbox));
        _cluster.RunUntil(() => _cluster.Nodes.TrueForAll(node => node.Replica.Configuration.IsJoint));

        Assert.True(Prepares());
        Assert.True(Prepares());
    }

    /// <summary>Whether the first node asks for promises to add one.</summary>
    private bool Prepares()
    {
        _cluster.DeliverAll();
        _cluster.Sent.Clear();
        _cluster.Reply(1, RegisterCommand.Increment(1));
        return _cluster.Sent.Exists(envelope => envelope.Message is Prepare prepare && prepare.Key == Key);
    }
}
