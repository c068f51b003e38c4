using System.Globalization;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>
/// A crashed replica's unfinished rounds block nothing for long: a connected majority completes every operation before its deadline.
/// </summary>
public sealed class DeadProposerTests
{
    /// <summary>One replica has refused this ballot and one is dead, so resending it could never reach a quorum.</summary>
    [Fact]
    public void AnAcceptThatOneRefusesAndOneNeverAnswers_IsProposedAgainWithAHigherBallot()
    {
        var cluster = new TestCluster();
        cluster.Reply(1, RegisterCommand.Increment(1));
        cluster.DeliverAll();
        cluster.Drop = envelope => Number(envelope.To) == 1 || envelope.Message is Promise;
        cluster.Begin(3, RegisterCommand.Increment(1));
        cluster.DeliverAll();
        (cluster[3].IsUp, cluster.Drop) = (false, _ => false);

        var began = cluster.Now;
        Assert.Equal(2, cluster.Reply(1, RegisterCommand.Increment(1)).Number);
        Assert.InRange(cluster.Now - began, 0, cluster[1].Options.ResendAfter);
    }

    [Fact]
    public void After_a_refusal_the_proposer_does_not_wait_for_a_replica_that_has_timed_out_before()
    {
        var cluster = new TestCluster();
        cluster[3].IsUp = false;
        cluster.Reply(1, RegisterCommand.Increment(1));
        Assert.InRange(TimeAfterALostChange(cluster, RegisterCommand.Increment(1)), cluster[1].Options.ResendAfter, 2 * cluster[1].Options.ResendAfter);
        Assert.InRange(TimeAfterALostChange(cluster, RegisterCommand.Increment(1)), 0, cluster[1].Options.ResendAfter / 10);
    }

    /// <summary>The two live replicas differ during every write, and the dead one could agree with either.</summary>
    [Fact]
    public void If_the_live_replicas_disagree_a_read_waits_for_the_dead_one_only_once()
    {
        var cluster = new TestCluster();
        cluster[3].IsUp = false;
        cluster.Reply(1, RegisterCommand.Increment(1));
        Assert.InRange(TimeAfterALostChange(cluster, RegisterCommand.Get()), cluster[1].Options.ResendAfter, 2 * cluster[1].Options.ResendAfter);
        Assert.InRange(TimeAfterALostChange(cluster, RegisterCommand.Get()), 0, cluster[1].Options.ResendAfter / 10);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public void After_a_minority_crashes_each_operation_applies_once_despite_lost_messages(int members)
    {
        const int Seeds = 300;
        var living = members / 2 + 1;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var chance = new Random(seed);
            var cluster = new TestCluster(members) { Latency = 1 };
            cluster.Reply(1, RegisterCommand.Increment(1));
            cluster.Drop = _ => chance.Next(3) == 0;
            var answers = Enumerable.Range(1, members).Select(node => cluster.Begin(node, RegisterCommand.Increment(1))).ToList();
            var death = cluster.Now + chance.Next(10);
            cluster.RunUntil(() => cluster.Now >= death || answers.TrueForAll(answer => answer() is not null));

            cluster.Nodes.Skip(living).ToList().ForEach(node => node.IsUp = false);
            cluster.Drop = _ => false;
            answers = [.. answers.Take(living), cluster.Begin(chance.Next(living) + 1, RegisterCommand.Increment(1))];
            var read = cluster.Begin(chance.Next(living) + 1, RegisterCommand.Get());
            cluster.RunUntil(() => read() is not null && answers.TrueForAll(answer => answer() is not null));

            Assert.True(answers.Append(read).All(answer => answer()!.Value.Kind == OutcomeKind.Done), $"seed {seed}");
            Assert.Distinct(answers.Select(answer => RegisterReply.Decode(answer()!.Value.Reply).Number));
            Assert.InRange(int.Parse(cluster.Value(1)!, CultureInfo.InvariantCulture), living + 2, members + 2);
        }
    }

    /// <summary>How long an operation on node 1 takes after node 2 has begun a write that reached no other replica.</summary>
    private static long TimeAfterALostChange(TestCluster cluster, byte[] command)
    {
        cluster.DeliverAll();
        cluster.Drop = Isolated(2);
        Assert.NotEqual(OutcomeKind.Done, cluster.Run(2, RegisterCommand.Increment(1)).Kind);
        cluster.Drop = _ => false;
        var began = cluster.Now;
        cluster.Reply(1, command);
        return cluster.Now - began;
    }
}
