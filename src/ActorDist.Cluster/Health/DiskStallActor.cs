using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Health;

/// <summary>Tells the lifecycle if <see cref="DiskStallRule"/> finds the disk hung. An embedding application does not run it.</summary>
internal sealed class DiskStallActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "disk-stall";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly byte[] ProbeKey = "disk-probe"u8.ToArray();

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly NodeStorage _storage;
    private readonly ReplicaEngine _engine;
    private readonly EngineOptions _options;
    private readonly NodeDirectory _nodes;
    private readonly DiskStallRule _rule;
    private Task _engineTurn = Task.CompletedTask;

    public DiskStallActor(NodeStorage storage, ReplicaEngine engine, EngineOptions options, NodeDirectory nodes)
    {
        _storage = storage;
        _engine = engine;
        _options = options;
        _nodes = nodes;
        _rule = new DiskStallRule(options.Self);
        Receive<Tick>(_ => OnTick());
        Receive<Probe>(OnProbe);
        Receive<Synced>(synced => _rule.PeerSynced(synced.Disk, synced.SentAt));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(NodeStorage storage, ReplicaEngine engine, EngineOptions options, NodeDirectory nodes) =>
        Akka.Actor.Props.Create(() => new DiskStallActor(storage, engine, options, nodes)).WithDeploy(Deploy.Local);

    /// <summary>Deleting an absent key needs a sync, but stores nothing.</summary>
    public static StorageBatch TestWrite(INodeStorage storage) => new StorageBatch().Delete(storage.OpenColumnFamily("node"), ProbeKey);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), Interval);

    private void OnTick()
    {
        TestDiskIfEngineIsBlocked();
        var now = Environment.TickCount64;
        var mustLeave = _rule.MustLeave(_storage.PendingWrite, _engine.Replica?.Configuration ?? Configuration.None, now);
        if (_cluster.SelfMember.Status is not MemberStatus.Up)
            return;
        if (mustLeave)
            Leave();
        else if (_rule.IsStalled)
            ProbePeers(now);
    }

    /// <summary>The rule sees only writes. An engine that hangs in a read starts none, so this actor starts one.</summary>
    private void TestDiskIfEngineIsBlocked()
    {
        if (_engineTurn.IsCompleted)
            _engineTurn = _engine.CallAsync(static (_, _) => { });
        else if (_storage.PendingWrite is null)
            WriteTest(onSynced: null);
    }

    private void ProbePeers(long now)
    {
        var peers = _nodes.Nodes.Select(node => Address.Parse(node.Address)).Where(peer => !peer.Equals(_cluster.SelfAddress));
        foreach (var peer in peers)
            Context.ActorSelection(new RootActorPath(peer) / "user" / Name).Tell(new Probe(now));
    }

    /// <summary>An idle disk may be hung too, so only a new write is proof.</summary>
    private void OnProbe(Probe probe)
    {
        if (_rule.IsStalled || _engine.Trusted is null)
            return;
        var asker = Sender;
        WriteTest(onSynced: () => asker.Tell(new Synced(_options.Self, probe.SentAt), ActorRefs.NoSender));
    }

    /// <summary>If the write fails, the storage itself stops the node.</summary>
    private void WriteTest(Action? onSynced)
    {
        _storage.TryCommit(TestWrite(_storage), failure =>
        {
            if (failure is null)
                onSynced?.Invoke();
        });
    }

    private void Leave()
    {
        Timers.CancelAll();
        var reason = new StartAgainException(
            $"The disk has not finished a write for over {DiskStallRule.LeaveAfter / 1000} s, while the other replicas' disks work. "
            + "The node leaves the cluster, so that its shards move, and starts again when the disk responds.");

        _cluster.RegisterOnMemberRemoved(() => _storage.Disable(reason));
        Context.System.EventStream.Publish(new LifecycleInput.DiskStalled(reason.Message));
    }

    /// <summary>Asks a peer to sync one write. The time is on the sender's clock.</summary>
    public sealed record Probe(long SentAt) : HealthReporter.IMessage;

    public sealed record Synced(ReplicaId Disk, long SentAt) : HealthReporter.IMessage;

    private sealed record Tick : INoSerializationVerificationNeeded;
}
