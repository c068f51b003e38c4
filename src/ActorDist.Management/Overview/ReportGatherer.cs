using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Overview;

/// <summary>Polls every member for its report while the overview has readers.</summary>
internal sealed class ReportGatherer : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly Dictionary<UniqueAddress, IActorRef> _pollers = [];

    public ReportGatherer(ClusterOverview overview, Func<Member, string> nameOf)
    {
        Receive<Tick>(_ =>
        {
            Member[] members = overview.IsWatched ? [.. _cluster.State.Members] : [];
            foreach (var gone in _pollers.Keys.Except(members.Select(member => member.UniqueAddress)).ToArray())
            {
                Context.Stop(_pollers[gone]);
                _pollers.Remove(gone);
            }

            if (members.Length == 0)
                return;
            overview.Keep([.. members.Select(nameOf)]);
            var singletons = overview.SingletonPaths();
            foreach (var member in members)
            {
                if (!_pollers.TryGetValue(member.UniqueAddress, out var poller))
                    _pollers[member.UniqueAddress] = poller = Context.ActorOf(MemberPoller.Props());
                poller.Tell(new MemberPoller.Poll(member, nameOf(member), singletons));
            }
        });
        Receive<MemberPoller.Polled>(polled => overview.Put(polled.Report));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ClusterOverview overview, Func<Member, string> nameOf) =>
        Akka.Actor.Props.Create(() => new ReportGatherer(overview, nameOf)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
