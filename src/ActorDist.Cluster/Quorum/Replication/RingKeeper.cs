using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Actor;
using Akka.Event;
using Member = ActorDist.Core.Consensus.Member;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>
/// Keeps the quorum engine's ring and reachability up to date. The ring is the registers' set of replicas, which changes by consensus only,
/// so Akka's membership never decides what a quorum is; while a change is under way both sets take part. Reachability is this node's own
/// view.
/// </summary>
internal sealed class RingKeeper : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly HashSet<ReplicaId> _unreachable = [];
    private readonly ReplicaEngine _registers;
    private readonly QuorumEngine _engine;
    private readonly ReachableNodes _nodes;
    private Configuration _configuration = Configuration.None;
    private Member[] _members = [];

    /// <summary>Made by <see cref="Props"/>.</summary>
    public RingKeeper(ReplicaEngine registers, QuorumEngine engine, NodeDirectory directory)
    {
        (_registers, _engine) = (registers, engine);
        _nodes = new ReachableNodes(Akka.Cluster.Cluster.Get(Context.System), directory);
        Receive<Tick>(_ => Look());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    /// <param name="registers">Knows the set of replicas.</param>
    /// <param name="engine">The engine.</param>
    /// <param name="directory">Tells which address has which disk.</param>
    public static Props Props(ReplicaEngine registers, QuorumEngine engine, NodeDirectory directory) =>
        Akka.Actor.Props.Create(() => new RingKeeper(registers, engine, directory));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero, Interval);

    private void Look()
    {
        var configuration = _registers.Trusted?.Configuration ?? Configuration.None;
        if (configuration.Epoch > 0 && !ReferenceEquals(configuration, _configuration) && _registers.Cluster is { } cluster)
            Install(cluster, configuration);
        if (_members.Length == 0)
            return;
        var nodes = _nodes.ByDisk();
        foreach (var member in _members)
        {
            var isReachable = nodes.ContainsKey(member.Id);
            if (isReachable ? !_unreachable.Remove(member.Id) : !_unreachable.Add(member.Id))
                continue;
            _log.Info("Quorum replica {Replica} {State}", member.Name, isReachable ? "can be reached" : "cannot be reached");
            _ = _engine.CallAsync((engine, _) => engine.Reachable(member.Id, isReachable));
        }
    }

    private void Install(string cluster, Configuration configuration)
    {
        _configuration = configuration;
        var members = configuration.Members.Where(member => member.Id != _engine.Node.Id).ToArray();
        var ring = new ReplicaRing(configuration.New);
        var placement = configuration.IsJoint
            ? new Placement(configuration.Epoch, new ReplicaRing(configuration.Old), ring)
            : new Placement(configuration.Epoch, ring);
        _members = members;
        _unreachable.IntersectWith(members.Select(member => member.Id));
        _log.Info(
            "The quorum store's replicas {Are} {Replicas}",
            configuration.IsJoint ? "are changing to" : "are",
            string.Join(", ", ring.Members.Select(member => member.Name)));
        _ = _engine.CallAsync((engine, _) => engine.Install(cluster, placement));
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
