using ActorDist.Cluster.Registers;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

/// <summary>Clusters in which some members do not call AddActorDist.</summary>
[FullTier]
public sealed class MixedClusterSpec
{
    [Fact]
    public async Task Replicas_bootstrap_and_rejoin_through_a_seed_that_does_not_run_ActorDist()
    {
        await using var applications = new Applications();
        var seed = await applications.StartAsync(0, replicas: 0);
        for (var start = 1; start <= 3; start++)
        {
            // The seed outlives the replicas once. The next time it restarts too, and later than they do.
            if (start == 3)
                await applications.StopAsync(seed);
            IHost[] replicas = [await applications.StartAsync(1, replicas: 2), await applications.StartAsync(2, replicas: 2)];
            if (start == 3)
                seed = await applications.StartAsync(0, replicas: 0);

            await HasMembersAsync(seed, 3);
            Assert.Equal(start, await IncrementAsync(replicas[0]));
            Assert.Contains("web", Applications.ClusterOf(replicas[0]).SelfRoles, StringComparer.Ordinal);
            Assert.DoesNotContain(Applications.WarningsOf(seed), line => line.Contains("serializ", StringComparison.OrdinalIgnoreCase));
            await Task.WhenAll(replicas.Select(applications.StopAsync));
            await HasMembersAsync(seed, 1);
        }
    }

    [Fact]
    public async Task Should_return_to_a_front_end_that_outlived_the_only_seed()
    {
        await using var applications = new Applications();
        var replica = await applications.StartAsync(0, replicas: 1);
        var frontEnd = await applications.StartAsync(1, replicas: 0);
        await HasMembersAsync(frontEnd, 2);
        Assert.Equal(1, await IncrementAsync(replica));
        await Eventually.HoldsAsync(() => File.Exists(Path.Combine(applications.FolderOf(0), "plain-members")));
        await applications.StopAsync(replica);
        await HasMembersAsync(frontEnd, 1);

        replica = await applications.StartAsync(0, replicas: 1);

        await HasMembersAsync(frontEnd, 2);
        Assert.Equal(2, await IncrementAsync(replica));
    }

    [Fact]
    public async Task A_new_member_adopts_the_registers_of_a_member_whose_role_was_overwritten()
    {
        await using var applications = new Applications();
        Assert.Equal(1, await IncrementAsync(await applications.StartAsync(0, replicas: 1, "akka.cluster.roles = [web]")));

        Assert.Equal(2, await IncrementAsync(await applications.StartAsync(1, replicas: 1)));
    }

    private static Task HasMembersAsync(IHost host, int count) => Eventually.HoldsAsync(() =>
        Applications.ClusterOf(host).State.Members is var all && all.Count == count && all.All(member => member.Status == MemberStatus.Up));

    private static async Task<long?> IncrementAsync(IHost host)
    {
        var replicas = host.Services.GetRequiredService<IReplicas>();
        await Eventually.HoldsAsync(() => replicas.View.WaitingFor is null, () => $"{replicas.View.WaitingFor}");
        var result = await host.Services.GetRequiredService<IRegisters>().IncrementAsync("visits");
        Assert.True(result.IsOk, result.Error);
        return result.Number;
    }
}
