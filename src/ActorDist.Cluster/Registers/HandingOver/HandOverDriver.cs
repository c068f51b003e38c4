using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Registers.HandingOver.HandOverProtocol;

namespace ActorDist.Cluster.Registers.HandingOver;

/// <summary>
/// Runs <see cref="StoreHandOver"/> while this node drives a replica set change. On the first reachable replica, it also sends the current
/// set to non-replica nodes, and resumes a change whose driver has died.
/// </summary>
internal sealed class HandOverDriver : ReceiveActor, IWithTimers
{
    private const int TellEvery = 20;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>How long to wait for an unreachable replica that stays in the set. This is longer than a restart.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReplicaEngine _engine;
    private readonly ReplicaId _self;
    private readonly ReachableNodes _nodes;
    private readonly HandOverTracker _board;
    private readonly IReadOnlyList<IReplicatedStore> _stores;
    private readonly TimeSpan _resumeAfter;
    private StoreHandOver? _handOver;
    private (long Epoch, long Since) _standing;
    private string? _said;
    private int _ticks;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public HandOverDriver(
        ReplicaEngine engine,
        ReplicaId self,
        NodeDirectory directory,
        HandOverTracker board,
        IReadOnlyList<IReplicatedStore> stores,
        TimeSpan resumeAfter)
    {
        _stores = stores;
        (_engine, _self, _board, _resumeAfter) = (engine, self, board, resumeAfter);
        _nodes = new ReachableNodes(Akka.Cluster.Cluster.Get(Context.System), directory);
        Receive<Tick>(_ => Look());
        Receive<Stores>(stores =>
        {
            if (_handOver?.Joint.Epoch == stores.Epoch)
                _handOver.Hear(stores.Replica, stores.Report);
        });
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the actor's props.</summary>
    /// <param name="engine">The node's engine.</param>
    /// <param name="self">This node's replica ID.</param>
    /// <param name="directory">The members' names and replica IDs.</param>
    /// <param name="board">Receives progress updates.</param>
    /// <param name="stores">The stores whose last copies must not be removed.</param>
    /// <param name="resumeAfter">How long a change may stall before it is resumed.</param>
    public static Props Props(
        ReplicaEngine engine,
        ReplicaId self,
        NodeDirectory directory,
        HandOverTracker board,
        IReadOnlyList<IReplicatedStore> stores,
        TimeSpan resumeAfter) =>
        Akka.Actor.Props.Create(() => new HandOverDriver(engine, self, directory, board, stores, resumeAfter));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);

    private void Look()
    {
        if (_engine.Replica is not { Configuration: { Epoch: > 0 } configuration } replica)
            return;
        if (++_ticks % TellEvery == 0)
            LookAfter(configuration, replica.ReconfigurationStatus);
        if (replica.ReconfigurationStatus.Phase != ReconfigurationPhase.HandingOver || !configuration.IsJoint)
        {
            _handOver = null;
            return;
        }

        // Replicas that vote without being members could commit the change, but would hand over no state-based CRDTs.
        if (!_nodes.HasJoinedMajority(configuration))
        {
            Say(new HandOverStep { WaitsFor = "a majority of the replicas to join the cluster" });
            return;
        }

        // Replicas can fail after the change was accepted. Once they are back, the earlier reports no longer count.
        var nodes = _nodes.ByDisk();
        var rules = new ReplicaChangeRules(configuration, _stores, member => nodes.ContainsKey(member.Id));
        if (_board.ForcedEpoch != configuration.Epoch && rules.RiskOfLoss() is { } risk)
        {
            _handOver = null;
            Say(new HandOverStep { WaitsFor = $"silent replicas. {risk} Start them, or repeat the change with --force" });
            return;
        }

        if (_handOver?.Joint.Epoch != configuration.Epoch)
            _handOver = new StoreHandOver(configuration, (long)Patience.TotalMilliseconds);
        var step = _handOver.Look(Environment.TickCount64, nodes.ToDictionary(node => node.Key, node => node.Value.Name), _nodes.Silent());
        Say(step);
        if (step.IsDone)
        {
            _ = _engine.CallAsync((engine, now) => engine.Replica!.HandedOver(now, configuration.Epoch, engine.Outbox));
            return;
        }

        if (!step.Behind.IsEmpty)
            _ = _engine.CallAsync((engine, now) => engine.Replica!.Tell(now, step.Behind, engine.Outbox));
        foreach (var node in nodes.Values)
            Context.ActorSelection($"{node.Address}/user/{StoreReporter.Name}").Tell(new HandOver(configuration.Epoch, step.Round));
    }

    /// <summary>Periodic maintenance, run only by the first reachable replica.</summary>
    private void LookAfter(Configuration configuration, ReconfigurationStatus status)
    {
        var nodes = _nodes.ByDisk();
        if (configuration.Members.Select(member => member.Id).FirstOrDefault(nodes.ContainsKey) != _self)
            return;
        var others = nodes.Keys.Where(node => configuration.IndexOf(node) < 0).ToArray();
        if (others.Length > 0)
            _ = _engine.CallAsync((engine, now) => engine.Replica!.Tell(now, others, engine.Outbox));
        Resume(configuration, status);
    }

    /// <summary>
    /// Restarts a stalled change, whose driver may have died. All steps are idempotent. Skips a change that this node is cancelling.
    /// </summary>
    private void Resume(Configuration configuration, ReconfigurationStatus status)
    {
        var now = Environment.TickCount64;
        if (_standing.Epoch != configuration.Epoch)
            _standing = (configuration.Epoch, now);
        var isCalledOff = !status.IsOver && !Configuration.AreSame(configuration.New, status.Target);
        if (!configuration.IsJoint || isCalledOff || now - _standing.Since < _resumeAfter.TotalMilliseconds)
            return;
        _standing = _standing with { Since = now };
        _log.Info("Resuming an unfinished replica set change: {Change}", configuration);
        var session = EngineOptions.NewSession();
        _ = _engine.CallAsync((engine, at) =>
        {
            if (engine.Replica!.Configuration.Epoch == configuration.Epoch)
                engine.Replica.Reconfigure(at, [.. configuration.New], session, engine.Outbox);
            return true;
        });
    }

    private void Say(HandOverStep step)
    {
        _board.Show(step);
        if (step.WaitsFor is null || string.Equals(step.WaitsFor, _said, StringComparison.Ordinal))
            return;
        _said = step.WaitsFor;
        _log.Debug("The replica set change is waiting for {What}", step.WaitsFor);
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
