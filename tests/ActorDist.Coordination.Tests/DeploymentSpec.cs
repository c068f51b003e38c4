using System.Diagnostics;
using ActorDist.Coordination.App;
using ActorDist.Testbed;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>The embedded lease through deployments, with Akka's default lease time of two minutes.</summary>
[FullTier]
public sealed class DeploymentSpec
{
    /// <summary>A plus starts a member with a new name and disk. Digits stop those members at the same time.</summary>
    [SimulatedTheory]
    [InlineData("+ 1 + 2 + 3")]
    [InlineData("1 + 2 + 3 +")]
    [InlineData("+ + + 123")]
    public async Task Should_grant_leases_after_every_member_is_replaced(string steps)
    {
        await using var cluster = new LeasedCluster(new LeasedApp { LeaseSeconds = 120 });
        await cluster.StartAsync(isEmbedded: true);

        foreach (var step in steps.Split(' '))
        {
            await (step is "+" ? cluster.Nodes.AddNodeAsync() : Task.WhenAll(step.Select(node => cluster.Nodes.StopAsync($"n{node}"))));
            await cluster.Nodes.WaitUntilUpAsync();
        }

        await ServeBeforeLeasesExpireAsync(cluster, "n4", "n5", "n6");
        // The new set tolerates the loss of a member too.
        await cluster.Nodes.StopAsync("n4");
        await ServeBeforeLeasesExpireAsync(cluster, "n5", "n6");
    }

    [SimulatedTheory]
    [InlineData("1 2 3")]
    [InlineData("123")]
    public async Task Should_grant_leases_soon_after_a_full_restart(string stops)
    {
        await using var cluster = new LeasedCluster(new LeasedApp { LeaseSeconds = 120 });
        await cluster.StartAsync(isEmbedded: true);

        foreach (var step in stops.Split(' '))
            await Task.WhenAll(step.Select(node => cluster.Nodes.StopAsync($"n{node}")));
        await Eventually.HoldsAsync(() => !cluster.Database.Running.Any());
        await cluster.Nodes.RecoverAsync();

        await ServeBeforeLeasesExpireAsync(cluster, "n1", "n2", "n3");
    }

    private static async Task ServeBeforeLeasesExpireAsync(LeasedCluster cluster, params string[] nodes)
    {
        var clock = Stopwatch.StartNew();
        await Eventually.HoldsAsync(() => nodes.All(cluster.Database.Ready.ContainsKey));
        await cluster.OwnEverythingAsync(nodes);
        Console.WriteLine($"Every lease is held after {clock.Elapsed.TotalSeconds:0.0} s");
        Assert.InRange(clock.Elapsed.TotalSeconds, 0, 45);
        Assert.Empty(cluster.Database.Overlaps(isFenced: true));
        Assert.Empty(cluster.Database.FencedOut());
    }
}
