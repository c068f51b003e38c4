using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Remote;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>The wall clock runs as usual and the test sets the monotonic clock, so the two differ as they do after a clock step.</summary>
[Slow]
public sealed class MonotonicDowningSpec : IAsyncDisposable
{
    private static readonly object Tick = Type.GetType("Akka.Cluster.SBR.SplitBrainResolverBase+Tick, Akka.Cluster", throwOnError: true)!
        .GetField("Instance")!.GetValue(null)!;

    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await Task.WhenAll(_systems.Select(system => system.Terminate()));

    [Theory]
    [InlineData(1, "keep-majority")] // The wall clock passes the deadline first, as after a step forward.
    [InlineData(3_600_000, "keep-majority")] // The wall clock never reaches it, as after a step back.
    [InlineData(1, "keep-oldest")]
    [InlineData(3_600_000, "keep-oldest")]
    public async Task An_unreachable_member_is_downed_when_stable_after_has_passed_on_the_monotonic_clock(
        int stableAfterMs, string strategy)
    {
        var nodes = new[] { Start(stableAfterMs, strategy), Start(stableAfterMs, strategy) }
            .OrderBy(node => node.SelfAddress, Member.AddressOrdering).ToArray();
        var (leader, lost) = (nodes[0], nodes[1]);
        foreach (var node in nodes)
            await node.JoinAsync(leader.SelfAddress, Cancel).WaitAsync(Eventually.Patience, Cancel);
        var clock = ((ManualProvider)leader.DowningProvider).Clock;
        var stableAfter = TimeSpan.FromMilliseconds(stableAfterMs);

        // Time before the failure does not count.
        clock.Advance(2 * stableAfter);
        await lost.System.Terminate();
        leader.System.EventStream.Publish(new QuarantinedEvent(lost.SelfAddress, lost.SelfUniqueAddress.Uid));
        await Eventually.HoldsAsync(() => leader.State.Unreachable.Count == 1);

        // Akka updates the reachability table later than the list above. A tick between the two would not start the member's timer.
        await Eventually.HoldsAsync(() => GossipReachability.Of(leader).Any());
        Assert.False(await IsDownedAfterTickAsync(leader));

        clock.Advance(stableAfter - TimeSpan.FromTicks(1));
        Assert.False(await IsDownedAfterTickAsync(leader));

        clock.Advance(TimeSpan.FromTicks(1));
        Assert.True(await IsDownedAfterTickAsync(leader));
    }

    private static async Task<bool> IsDownedAfterTickAsync(AkkaCluster leader)
    {
        Task DrainAsync(string path) => leader.System.ActorSelection($"/system/cluster/core/{path}").ResolveOne(Eventually.Patience, Cancel);

        // Follows the tick through each mailbox on its way, so "not downed" needs no sleep.
        await DrainAsync("publisher");
        leader.System.ActorSelection("/system/cluster/core/daemon/downingProvider").Tell(Tick);
        await DrainAsync("daemon/downingProvider");
        using var inbox = Inbox.Create(leader.System);
        leader.SendCurrentClusterState(inbox.Receiver);
        var state = (ClusterEvent.CurrentClusterState)await inbox.ReceiveAsync(Eventually.Patience);
        return state.Members.Count(member => member.Status == MemberStatus.Up) == 1;
    }

    private AkkaCluster Start(int stableAfterMs, string strategy)
    {
        _systems.Add(ActorSystem.Create("downing", ConfigurationFactory.ParseString(
            $$"""
            akka.actor.provider = cluster
            akka.loglevel = OFF
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster {
              gossip-interval = 100ms
              leader-actions-interval = 100ms
              periodic-tasks-initial-delay = 100ms
              failure-detector.acceptable-heartbeat-pause = 1h
              downing-provider-class = "{{typeof(ManualProvider).AssemblyQualifiedName}}"
              split-brain-resolver.active-strategy = {{strategy}}
              split-brain-resolver { stable-after = {{stableAfterMs}}ms, down-all-when-unstable = off }
            }
            """)));
        return AkkaCluster.Get(_systems[^1]);
    }

    private sealed class ManualProvider(ActorSystem system, AkkaCluster cluster) : MonotonicDowningProvider(system, cluster)
    {
        public ManualTime Clock { get; } = new();

        protected override TimeProvider Time => Clock;
    }
}
