using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Recovery;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using static ActorDist.Cluster.Crdts.CatchUp.CatchUpProtocol;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>
/// Tracks CRDT uptime, and runs <see cref="ObjectReturn"/> after a long outage before the replicator loads its data. Akka forbids rejoining
/// with data that is older than <c>durable.pruning-marker-time-to-live</c>.
/// </summary>
internal sealed class CrdtUptimeActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "crdt-use";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly INodeStorage _storage = Context.System.NodeStorage();
    private readonly Parts _parts;
    private readonly TimeSpan _pause;
    private readonly TimeSpan _marksLast;
    private readonly ObjectReturn? _return;
    private readonly HashSet<Address> _heard = [];

    /// <summary>The members whose copies replace the local ones. The first is being queried.</summary>
    private readonly Queue<Address> _ahead = [];

    private string _after = "";
    private int _dropped;
    private long _used;
    private long _looked = Environment.TickCount64;
    private long _outsideSince = Environment.TickCount64;
    private bool _isLoaded;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public CrdtUptimeActor(Parts parts)
    {
        _parts = parts;
        // Use 80% of the marker lifetime: 10% allows for measurement error, and 10% for changes while a node leaves.
        (_pause, _marksLast) = (parts.MarksLast / 10 < LongestPause ? parts.MarksLast / 10 : LongestPause, parts.MarksLast * 0.8);
        var known = CrdtUptime.Load(_storage);
        var away = known is { } last && DateTimeOffset.UtcNow > last.SeenAt ? DateTimeOffset.UtcNow - last.SeenAt : TimeSpan.Zero;
        _used = known?.Milliseconds ?? 0;
        Away = away;
        if (away < _marksLast)
            Open();
        else
            _return = new ObjectReturn(_used, (long)_marksLast.TotalMilliseconds);
        Receive<Tick>(_ => Look());
        Receive<AskUse>(_ => Sender.Tell(Mine));
        Receive<Use>(Hear);
        Receive<Page>(Drop);
    }

    /// <summary>The actor's dependencies.</summary>
    /// <param name="MayLoad">Completed with the node's downtime once the replicator may load its data.</param>
    /// <param name="MarksLast">The lifetime of pruning markers.</param>
    /// <param name="Self">This node's replica ID.</param>
    /// <param name="Engine">Provides the replica set. Null in a cluster without registers.</param>
    public sealed record Parts(TaskCompletionSource<TimeSpan> MayLoad, TimeSpan MarksLast, ReplicaId Self, ReplicaEngine? Engine);

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Away { get; }

    private Use Mine => new(_parts.Self, _used);

    private bool IsMember => _cluster.SelfMember.Status == MemberStatus.Up;

    /// <summary>The actor's props.</summary>
    public static Props Props(Parts parts) => Akka.Actor.Props.Create(() => new CrdtUptimeActor(parts));

    /// <inheritdoc/>
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero);

    private void Look()
    {
        var now = Environment.TickCount64;
        var passed = now - _looked;
        _looked = now;
        if (IsMember)
            _outsideSince = now;
        if (!_isLoaded)
        {
            Return();
        }
        else if (IsMember)
        {
            _used += passed;
            new CrdtUptime(_used, DateTimeOffset.UtcNow).Save(_storage);
            foreach (var peer in Peers())
                Peer(peer).Tell(Mine);
            Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _pause);
            return;
        }
        else if (now - _outsideSince > _marksLast.TotalMilliseconds)
        {
            Context.System.EventStream.Publish(new LifecycleInput.StoreOutdated(
                "The node is restarting to compare its CRDTs with its peers, because it was outside the cluster for too long."));
            return;
        }

        Timers.StartSingleTimer(nameof(Tick), Tick.Instance, Second < _pause ? Second : _pause);
    }

    private void Return()
    {
        if (!IsMember)
            return;
        var peers = Peers().ToList();
        if (_ahead.TryPeek(out var ahead))
        {
            if (peers.Contains(ahead))
                Ask(ahead);
            else
                AskNext();
            return;
        }

        foreach (var peer in peers)
            Peer(peer).Tell(AskUse.Instance);
        var replicas = _parts.Engine?.Replica?.Configuration ?? Configuration.None;
        if (!(replicas.Epoch == 0 ? peers.TrueForAll(_heard.Contains) : _return!.HasHeardEnough(_parts.Self, replicas)))
            return;
        if (!_return!.IsBehind)
        {
            Open();
            return;
        }

        _log.Warning(
            "The node was away for {Days:0.#} days. Replacing its CRDTs with the copies of its peers", Away.TotalDays);
        foreach (var peer in peers)
            _ahead.Enqueue(peer);
        Ask(_ahead.Peek());
    }

    private void Hear(Use use)
    {
        _return?.Hear(use.Disk, use.Milliseconds);
        _heard.Add(Sender.Path.Address);
        if (_isLoaded)
            _used = Math.Max(_used, use.Milliseconds);
    }

    private void Ask(Address member) =>
        Context.ActorSelection(new RootActorPath(member) / "user" / CatchUpActor.Name).Tell(new AskPage(_after));

    /// <summary>
    /// Deletes the local copies of a peer's keys, to be fetched again. Keys that exist only here stay, because they cannot be counted
    /// twice.
    /// </summary>
    private void Drop(Page page)
    {
        if (!_ahead.TryPeek(out var member) || !Sender.Path.Address.Equals(member) || !string.Equals(page.After, _after, StringComparison.Ordinal))
            return;
        var states = new DurableStates(Context.System);
        var batch = new StorageBatch();
        foreach (var key in page.States.Select(state => state.Key).Where(states.Has))
        {
            states.Delete(batch, key);
            _dropped++;
        }

        _storage.Commit(batch);
        if (page.IsLast)
        {
            AskNext();
            return;
        }

        _after = page.States[^1].Key;
        Ask(member);
    }

    private void AskNext()
    {
        _ahead.Dequeue();
        _after = "";
        if (_ahead.TryPeek(out var next))
        {
            Ask(next);
            return;
        }

        _log.Info("Copied {Count} CRDT keys from the other nodes", _dropped);
        _used = _return!.Used;
        Open();
    }

    private void Open()
    {
        _isLoaded = true;
        _parts.MayLoad.TrySetResult(Away);
    }

    private IEnumerable<Address> Peers() => _cluster.State.Members
        .Where(member => member.Status == MemberStatus.Up && !member.Address.Equals(_cluster.SelfAddress) && !_cluster.State.Unreachable.Contains(member))
        .Select(member => member.Address);

    private static ActorSelection Peer(Address member) => Context.ActorSelection(new RootActorPath(member) / "user" / Name);

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
