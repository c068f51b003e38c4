using System.Collections.Concurrent;
using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorDist.Cluster.Health;

/// <summary>Asks the regions which shards they run: every second after a membership change until all do, and rarely otherwise.</summary>
internal sealed class ShardHealth
{
    private static readonly TimeSpan UnsettledInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SettledInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, RegionHealth> _regions = new(StringComparer.Ordinal);

    /// <summary>Empty until this member is Up.</summary>
    public IEnumerable<RegionHealth> Regions => _regions.Values.OrderBy(region => region.Type, StringComparer.Ordinal);

    /// <summary>Without the role, a node starts only a proxy, so there is no region to probe.</summary>
    public static IEnumerable<HealthFinding> CheckRole(Akka.Cluster.Cluster cluster)
    {
        const string Setting = "akka.cluster.sharding.role";
        var role = cluster.System.Settings.Config.GetString(Setting, "");
        var members = cluster.State.Members;
        if (string.IsNullOrEmpty(role) || members.IsEmpty || members.Any(member => member.HasRole(role)))
            yield break;

        yield return new HealthFinding(
            "sharding",
            HealthStatus.Critical,
            $"No member can host the shards, because none has the role '{role}'. Scaling groups get no servers.",
            $"Add the role to akka.cluster.roles or remove {Setting}, and restart the nodes.");
    }

    public void Start(ActorSystem system) => system.ActorOf(Props.Create(() => new Prober(this)).WithDeploy(Deploy.Local), "shard-health");

    private static async Task<RegionHealth> ProbeAsync(IActorRef region, string type, string[] shards, Address self)
    {
        // Two queries are needed to tell the failures apart. Both replies are empty if the region has no coordinator, and the statistics
        // are also empty if any region does not answer.
        var registered = region.Ask<CurrentRegions>(GetCurrentRegions.Instance, AnswerTimeout);
        var stats = region.Ask<ClusterShardingStats>(new GetClusterShardingStats(AnswerTimeout), AnswerTimeout);
        await Task.WhenAll(registered, stats).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasCoordinator = registered.IsCompletedSuccessfully && (await registered).Regions.Count > 0;
        int? unallocated = stats.IsCompletedSuccessfully && (await stats).Regions is { Count: > 0 } regions
            ? shards.Except(regions.Values.SelectMany(each => each.Stats.Keys.Concat(each.Failed)), StringComparer.Ordinal).Count()
            : null;
        return new RegionHealth(type, shards.Length, hasCoordinator, unallocated, Environment.TickCount64)
        {
            Hosted = unallocated is null ? null : (await stats).Regions.GetValueOrDefault(self)?.Stats.Count,
        };
    }

    private sealed class Prober : ReceiveActor, IWithTimers
    {
        private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);

        public Prober(ShardHealth health)
        {
            var (sharding, types) = (ClusterSharding.Get(Context.System), LocalRegions.Of(Context.System).ShardIds);
            Receive<ClusterEvent.IClusterDomainEvent>(_ => ProbeSoon());
            Receive<Probe>(_ => _cluster.SelfMember.Status is not MemberStatus.Up, _ => health._regions.Clear());
            Receive<Probe>(probe =>
            {
                foreach (var (type, shards) in types.Where(each => sharding.ShardTypeNames.Contains(each.Key)))
                {
                    _ = ProbeAsync(sharding.ShardRegion(type), type, shards, _cluster.SelfAddress)
                        .PipeTo(Self, success: result => new Probed(result));
                }
            });
            Receive<Probed>(probed =>
            {
                health._regions[probed.Region.Type] = probed.Region.After(health._regions.GetValueOrDefault(probed.Region.Type));
                if (!probed.Region.IsComplete)
                    ProbeSoon();
            });
        }

        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart()
        {
            _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));
            Timers.StartPeriodicTimer(nameof(SettledInterval), new Probe(), SettledInterval);
        }

        protected override void PostStop() => _cluster.Unsubscribe(Self);

        private void ProbeSoon()
        {
            if (!Timers.IsTimerActive(nameof(UnsettledInterval)))
                Timers.StartSingleTimer(nameof(UnsettledInterval), new Probe(), UnsettledInterval);
        }

        private sealed record Probe : INoSerializationVerificationNeeded;

        private sealed record Probed(RegionHealth Region) : INoSerializationVerificationNeeded;
    }
}
