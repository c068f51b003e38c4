using System.Collections.Immutable;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>
/// Tells the quorum actors about the ring. The ring is the registers' replica set, which changes only by consensus, so Akka's membership
/// never defines a quorum. During a change both sets take part. Reachability is this node's own view.
/// </summary>
internal sealed class RingKeeper : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReplicaEngine _registers;
    private readonly QuorumActors _node;
    private readonly ReachableNodes _nodes;

    public RingKeeper(ReplicaEngine registers, QuorumActors node, NodeDirectory directory)
    {
        _registers = registers;
        _node = node;
        _nodes = new ReachableNodes(Akka.Cluster.Cluster.Get(Context.System), directory);
        Receive<Wake>(_ => Check());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Wake), new Wake(), TimeSpan.Zero, Interval);

    private void Check()
    {
        var configuration = _registers.Trusted?.Configuration ?? Configuration.None;
        var placement = configuration.Epoch > _node.Placement.Epoch ? PlacementOf(configuration) : _node.Placement;
        if (placement.Epoch == 0 || _registers.Cluster is not { } cluster)
            return;
        var reachable = _nodes.Serving();
        var unreachable = placement.Members
            .Select(member => member.Id)
            .Where(id => id != _node.Self.Id && !reachable.ContainsKey(id))
            .ToImmutableHashSet();
        var changed = placement.Members.Where(member => _node.IsReachable(member.Id) == unreachable.Contains(member.Id)).ToArray();
        foreach (var member in changed)
        {
            var state = unreachable.Contains(member.Id) ? "cannot be reached" : "can be reached";
            _log.Info("Quorum replica {Replica} {State}", member.Name, state);
        }

        if (changed.Length > 0 || placement != _node.Placement)
            _node.Publish(new RingChanged(cluster, placement, unreachable));
    }

    private Placement PlacementOf(Configuration configuration)
    {
        var ring = new ReplicaRing(configuration.New);
        _log.Info(
            "The quorum store's replicas {Are} {Replicas}",
            configuration.IsJoint ? "are changing to" : "are",
            string.Join(", ", ring.Members.Select(member => member.Name)));
        return new Placement(configuration.Epoch, configuration.IsJoint ? new ReplicaRing(configuration.Old) : ring, ring);
    }
}
