using System.Diagnostics;
using ActorDist.Coordination.App;
using ActorDist.Testbed;
using Akka.Actor;
using Akka.Coordination;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>Akka's resolver, singleton and sharding on the lease, under faults.</summary>
[FullTier]
public sealed class FencingSpec
{
    [SimulatedFact]
    public Task Should_accept_one_owner_at_a_time_for_a_thousand_shards() => SplitAndPauseAsync(isEmbedded: true, shards: 1000);

    [SimulatedFact]
    public Task Should_accept_one_owner_at_a_time_with_embedded_locks() => SplitAndPauseAsync(isEmbedded: true);

    [SimulatedFact]
    public Task Should_accept_one_owner_at_a_time_through_the_client() => SplitAndPauseAsync(isEmbedded: false);

    [Fact]
    public Task Should_accept_one_owner_at_a_time_on_real_processes() => SplitAndPauseAsync(isEmbedded: true);

    [SimulatedFact]
    public async Task Should_catch_a_lease_without_mutual_exclusion()
    {
        await using var cluster = new LeasedCluster(new LeasedApp { IsBroken = true });
        await cluster.StartAsync(isEmbedded: true);

        await cluster.SplitBrainAsync(cluster.SingletonNode);

        await Eventually.HoldsAsync(() => cluster.Database.Overlaps(isFenced: true).Any());
    }

    [SimulatedTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Should_keep_one_side_of_a_partition_and_hand_over_on_a_graceful_stop(bool isEmbedded)
    {
        await using var cluster = new LeasedCluster(new LeasedApp { HasResolver = true, LeaseSeconds = 30 });
        await cluster.StartAsync(isEmbedded);
        var alone = cluster.SingletonNode;

        // Both sides still reach a separate ActorDist cluster.
        await cluster.Nodes.BreakAsync(new Cluster.Faults.Links.FaultShape.Partition([alone], LeasedCluster.Except(alone)));
        await Eventually.HoldsAsync(() => !cluster.Nodes[alone].IsThere);
        await cluster.OwnEverythingAsync(LeasedCluster.Except(alone));
        await cluster.HealAndRestartAsync(alone);
        var (leaving, clock) = (cluster.SingletonNode, Stopwatch.StartNew());
        await cluster.Nodes.StopAsync(leaving);
        await cluster.OwnEverythingAsync(LeasedCluster.Except(leaving));

        Assert.True(clock.Elapsed.TotalSeconds < 25, $"The hand-over took {clock.Elapsed} of virtual time, as if the leases had to expire.");
        Assert.Empty(cluster.Database.Overlaps(isFenced: true));
        Assert.Empty(cluster.Database.FencedOut());
    }

    private static async Task SplitAndPauseAsync(bool isEmbedded, int shards = 12)
    {
        await using var cluster = new LeasedCluster(new LeasedApp { Shards = shards });
        await cluster.StartAsync(isEmbedded);
        var (database, alone, before) = (cluster.Database, cluster.SingletonNode, cluster.Database.Running);

        await cluster.SplitBrainAsync(alone);
        await cluster.StopsWritingAsync(alone);
        if (SimulatedCluster.IsActive)
        {
            // No process has been paused yet, so owners must not overlap even without fencing. The majority has kept its leases.
            Assert.Empty(database.Overlaps(isFenced: false));
            Assert.All(before.Except(database.Running), stopped => Assert.Equal(alone, stopped.Node));
        }

        await cluster.HealAndRestartAsync(alone);
        await cluster.OwnEverythingAsync("n1", "n2", "n3");
        var paused = cluster.SingletonNode;
        var lease = cluster.Nodes[paused] is HostedNode node ? SingletonLease(node.System) : null;
        Assert.True(lease?.CheckLease() ?? true);
        await cluster.Nodes.PauseAsync(paused);
        await cluster.ReplaceAsync(paused);
        Assert.False(lease?.CheckLease() ?? false, "CheckLease must not depend on a timer of the paused process.");
        await cluster.Nodes.ResumeAsync(paused);
        await cluster.StopsWritingAsync(paused);

        Assert.Empty(database.Overlaps(isFenced: true));
        Assert.Empty(database.FencedOut());
        Assert.NotEmpty(database.Overlaps(isFenced: false));
        Console.WriteLine($"{shards} shards, {database.Count} writes, {database.Overlaps(isFenced: false).Count()} overlaps without fencing");
    }

    private static Lease SingletonLease(ActorSystem system) => LeaseRegistry.Get(system).Granted["app-singleton-akka://app/user/billing"];
}
