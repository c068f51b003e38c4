using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Recipes;
using ActorDist.Coordination.Embedded;
using ActorDist.Core.Recipes;
using ActorDist.Testbed;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Configuration;
using Akka.Coordination;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>The contract of Akka's Lease class, on one embedded replica.</summary>
[FullTier]
public sealed class LeaseContractSpec
{
    private static readonly Config Timeouts =
        ConfigurationFactory.ParseString("heartbeat-timeout = 10s, heartbeat-interval = 1s, lease-operation-timeout = 2s");

    private readonly List<Exception> _losses = [];
    private ActorSystem _system = null!;
    private DelayingNode _node = null!;

    /// <summary>The cases share one simulation, because starting it costs more than all of them.</summary>
    [SimulatedFact]
    public async Task Should_keep_the_contract()
    {
        await using var cluster = await TestedCluster.StartAsync(1, (services, node) => services
            .AddActorDist(node.Name, node.Folder, replicas: 1)
            .AddAkka("app", (akka, provider) => akka
                .WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("app", node)] })
                .AddActorDist(provider)));
        var host = (HostedNode)cluster.First;
        await Eventually.HoldsAsync(() => host.Services.GetRequiredService<Cluster.Registers.IReplicas>().View.WaitingFor is null);
        (_system, _node) = (host.System, new DelayingNode(new EmbeddedLockNode(host.System)));

        foreach (var name in (string[])["app-singleton-akka://app/user/a b", "..", "line\nbreak", new('é', 600)])
            await ExcludesOthersUntilReleasedAsync(name);
        await GrantsOneOfManyAsync();
        await RunsOperationsInOrderAsync();
        await LeavesNothingHeldAfterATimeoutAsync();
        Assert.Empty(_losses);
        await ReportsARevocationOnceAsync(host.Services.GetRequiredService<IRecipes>());
        await IgnoresALateRenewalAsync();
        await RenewsAThousandLeasesInBatchesAsync();
    }

    /// <summary>All leases have the same owner name, as a process and its restarted successor do.</summary>
    private ActorDistLease LeaseOf(string name) => new(LeaseSettings.Create(Timeouts, name, new string('ö', 200)), _system, (_, _) => () => [_node]);

    private async Task ExcludesOthersUntilReleasedAsync(string name)
    {
        var (first, second) = (LeaseOf(name), LeaseOf(name));
        Assert.True(await first.Acquire(_losses.Add));
        var token = first.FencingToken;
        Assert.Equal((true, token), (await first.Acquire(), first.FencingToken));
        Assert.False(await second.Acquire());
        Assert.True(await second.Release());
        Assert.Equal((true, false), (first.CheckLease(), second.CheckLease()));

        var released = first.Release();
        Assert.False(first.CheckLease());
        Assert.True(await released);
        Assert.True(await second.Acquire());
        Assert.True(second.FencingToken > token);
    }

    private async Task GrantsOneOfManyAsync() =>
        Assert.Single(await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => LeaseOf("race").Acquire())), isHeld => isHeld);

    private async Task RunsOperationsInOrderAsync()
    {
        var lease = LeaseOf("order");
        await Task.WhenAll(lease.Acquire(), lease.Release(), lease.Acquire(_losses.Add));
        Assert.True(lease.CheckLease());
        await lease.Release();
        _node.AcquireDelay = TimeSpan.FromSeconds(1);
        var overtaken = lease.Acquire();
        await Task.Delay(_node.AcquireDelay / 2);
        Assert.Equal((true, false), (await lease.Release(), await overtaken));
        Assert.False(lease.CheckLease());
        Assert.True(await LeaseOf("order").Acquire());
    }

    private async Task LeavesNothingHeldAfterATimeoutAsync()
    {
        _node.AcquireDelay = TimeSpan.FromSeconds(3);
        var lease = LeaseOf("unknown");
        await Assert.ThrowsAsync<LeaseTimeoutException>(() => lease.Acquire(_losses.Add));
        _node.AcquireDelay = TimeSpan.Zero;
        await Task.Delay(TimeSpan.FromSeconds(2));
        Assert.False(lease.CheckLease());
        Assert.True(await LeaseOf("unknown").Acquire());
    }

    private async Task ReportsARevocationOnceAsync(IRecipes recipes)
    {
        var lease = LeaseOf("revoked");
        Assert.True(await lease.Acquire(_losses.Add));
        Assert.True(await lease.Acquire());
        var token = lease.FencingToken;
        await recipes.CloseAsync(SessionId.Parse(_node.LastSession));
        await Task.Delay(TimeSpan.FromSeconds(2));
        Assert.Equal((false, 1, token), (lease.CheckLease(), _losses.Count, lease.FencingToken));
        Assert.True(await lease.Acquire());
        Assert.True(lease.FencingToken > token);
        Assert.Contains("the cluster has ended its session", Assert.Single(_losses).Message, StringComparison.Ordinal);
    }

    private async Task IgnoresALateRenewalAsync()
    {
        var lease = LeaseOf("late");
        Assert.True(await lease.Acquire(_losses.Add));
        _node.RenewalDelay = TimeSpan.FromSeconds(9.5);
        await Task.Delay(TimeSpan.FromSeconds(9.3));
        Assert.Equal((false, 2), (lease.CheckLease(), _losses.Count));
        _node.RenewalDelay = TimeSpan.Zero;
        await Task.Delay(TimeSpan.FromSeconds(3));
        Assert.False(lease.CheckLease());

        // The cluster still counts the old session as the holder.
        Assert.True(await lease.Acquire());
        await lease.Release();
    }

    private async Task RenewsAThousandLeasesInBatchesAsync()
    {
        var leases = Enumerable.Range(0, 1000).Select(shard => LeaseOf($"app-shard-cart-{shard}")).ToArray();
        Assert.All(await Task.WhenAll(leases.Select(lease => lease.Acquire())), Assert.True);
        _node.Renewals = 0;
        await Task.Delay(TimeSpan.FromSeconds(12));
        Assert.All(leases, lease => Assert.True(lease.CheckLease()));
        Assert.InRange(_node.Renewals, 11 * 20, 13 * 20);

        // Akka's shard blocks on Release, and its successor asks right away.
        Assert.True(leases[0].Release().IsCompletedSuccessfully);
        Assert.True(await LeaseOf("app-shard-cart-0").Acquire());
    }

    /// <summary>Delays the replies of a real node.</summary>
    private sealed class DelayingNode(ILockNode node) : ILockNode
    {
        public TimeSpan AcquireDelay { get; set; }

        public TimeSpan RenewalDelay { get; set; }

        public int Renewals { get; set; }

        public string LastSession { get; private set; } = "";

        public Task<bool> IsHeldAsync(string name, CancellationToken cancellation) => node.IsHeldAsync(name, cancellation);

        public Task<string> OpenAsync(TimeSpan lease, string owner, CancellationToken cancellation) => node.OpenAsync(lease, owner, cancellation);

        public Task<long?> AcquireAsync(string name, string session, string owner, CancellationToken cancellation) =>
            DelayAsync(node.AcquireAsync(name, LastSession = session, owner, cancellation), AcquireDelay);

        public Task<string[]> RenewAsync(string[] sessions, CancellationToken cancellation)
        {
            Renewals++;
            return DelayAsync(node.RenewAsync(sessions, cancellation), RenewalDelay);
        }

        public Task CloseAsync(string session, CancellationToken cancellation) => node.CloseAsync(session, cancellation);

        private static async Task<T> DelayAsync<T>(Task<T> reply, TimeSpan delay)
        {
            await Task.Delay(delay, CancellationToken.None);
            return await reply;
        }
    }
}
