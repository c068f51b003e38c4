using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>Reads of a register whose replicas differ, because a write is in progress or one replica has missed some.</summary>
public sealed class BusyRegisterReadTests
{
    [Theory]
    [InlineData(3, 2, true)]
    [InlineData(3, 4, true)]
    [InlineData(5, 2, true)]
    [InlineData(3, 2, false)]
    [InlineData(3, 4, false)]
    [InlineData(5, 2, false)]
    public void A_read_does_not_preempt_a_busy_writer_and_sees_every_acknowledged_write(int members, int reader, bool storesTwoStates)
    {
        var support = storesTwoStates ? StaleReadSupport.Always : StaleReadSupport.BetweenWrites;
        var cluster = new TestCluster(members, spares: 1, (_, options) => SingleStateRecordTests.With(options, support)) { Latency = 1 };
        cluster.Step(cluster[1], outbox => cluster[1].Replica.Tell(cluster.Now, [Id(reader)], outbox));
        cluster.Reply(1, RegisterCommand.Increment(1));
        cluster.DeliverAll();
        cluster.Sent.Clear();

        // One replica of the first read quorum is always behind.
        cluster.Drop = envelope => envelope.Message is Accept && Number(envelope.To) == 2;
        var (answered, change) = (1, cluster.Begin(1, RegisterCommand.Increment(1)));
        for (var i = 0; i < 20; i++)
        {
            var (before, read) = (answered, cluster.Begin(reader, RegisterCommand.Get()));
            cluster.RunUntil(() =>
            {
                if (change() is not null)
                    (answered, change) = (answered + 1, cluster.Begin(1, RegisterCommand.Increment(1)));
                return read() is not null;
            });
            Assert.InRange(read()!.Value.Version!.Value, before, answered + 1);
        }

        Assert.Contains(cluster.Sent, envelope => envelope.Message is ChosenSample);
        Assert.DoesNotContain(cluster.Sent, envelope => envelope.Message is Prepare);
    }

    [Fact]
    public void A_read_ignores_a_chosen_state_that_is_older_than_the_reports_of_a_quorum()
    {
        var cluster = new TestCluster();
        cluster.Reply(3, RegisterCommand.Put("old"u8));
        cluster.DeliverAll();
        cluster.Drop = envelope => envelope.Message is ChosenNotice || Isolated(3)(envelope);
        cluster.Reply(1, RegisterCommand.Put("new"u8));
        cluster.DeliverAll();
        (cluster[1].IsUp, cluster.Drop) = (false, _ => false);

        Assert.Equal("new", cluster.Value(3));
    }

    [Fact]
    public void A_value_on_a_minority_never_appears_after_a_read_has_returned_the_older_one()
    {
        var cluster = new TestCluster();
        cluster.Reply(3, RegisterCommand.Put("old"u8));
        cluster.DeliverAll();
        cluster.Drop = envelope => envelope.Message is Accept;
        Assert.Equal(OutcomeKind.Unknown, cluster.Run(1, RegisterCommand.Put("left"u8)).Kind);

        cluster.Drop = Isolated(1);
        Assert.Equal("old", cluster.Value(3));
        cluster.Drop = Isolated(3);
        Assert.Equal("old", cluster.Value(1));
    }
}
