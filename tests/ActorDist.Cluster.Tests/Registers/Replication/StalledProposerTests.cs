using System.Text;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers.Replication;

/// <summary>All nodes write to one register at once, with default settings and more operations than the register remembers.</summary>
public sealed class StalledProposerTests
{
    private const int Burst = 300;
    private static readonly RegisterKey Key = new("register/hot");

    [Theory]
    [InlineData(0)]
    [InlineData(90)]
    public async Task A_stall_shorter_than_hedge_after_leaves_no_write_in_doubt(int stall)
    {
        var cluster = new DeskCluster();
        var operations = StartBurst(cluster);
        cluster.Stall(0, stall);

        var outcomes = await Task.WhenAll(operations.Select(cluster.FinishAsync));

        Assert.All(outcomes, outcome => Assert.Equal(OutcomeKind.Done, outcome.Kind));
        Assert.Equal(Enumerable.Range(0, Burst), cluster.Appended(Key).Order());
    }

    [Fact]
    public async Task If_stalls_make_all_nodes_propose_every_write_takes_effect_as_often_as_its_outcome_says()
    {
        const int Seeds = 60;
        List<Outcome> all = [];
        for (var seed = 0; seed < Seeds; seed++)
        {
            var cluster = new DeskCluster();
            var operations = StartBurst(cluster);
            StallAroundTheHedge(cluster, new Random(seed));

            var outcomes = await Task.WhenAll(operations.Select(cluster.FinishAsync));
            cluster.RunFor(1000);

            cluster.AssertAppendsMatch(Key, outcomes, seed);
            Assert.DoesNotContain(outcomes, outcome => outcome.Kind == OutcomeKind.Failed);
            all.AddRange(outcomes);
        }

        // The lower bound shows that the schedules reach a proposer whose records were evicted.
        Assert.InRange(all.Count(outcome => outcome.Kind == OutcomeKind.Unknown), 1, Seeds * Burst / 10);
    }

    private static Operation[] StartBurst(DeskCluster cluster) =>
        [.. Enumerable.Range(0, Burst).Select(i => cluster.StartAt(i % 3, Key, RegisterCommand.Append(Encoding.UTF8.GetBytes($"{i},"))))];

    private static void StallAroundTheHedge(DeskCluster cluster, Random random)
    {
        cluster.Stall(0, 95 + random.Next(20));
        cluster.RunFor(95 + random.Next(15));
        for (var i = 0; i < 4; i++)
        {
            cluster.Stall(random.Next(3), random.Next(2) == 0 ? random.Next(10) : random.Next(200));
            cluster.RunFor(random.Next(10));
        }
    }
}
