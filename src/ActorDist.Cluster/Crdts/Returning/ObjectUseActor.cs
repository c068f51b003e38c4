using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Returning;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using static ActorDist.Cluster.Crdts.CatchUp.CatchUpProtocol;

namespace ActorDist.Cluster.Crdts.Returning;

/// <summary>
/// Runs <see cref="ObjectReturn"/> on a node that was away for long, before its replicator loads what is on disk; and keeps count of how long the
/// objects are in use. What Akka says of <c>durable.pruning-marker-time-to-live</c>: a node that was stopped for longer must not come back with its data.
/// </summary>
internal sealed class ObjectUseActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user, the same on every node: peers are found by it.</summary>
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

    /// <summary>Members whose keys are not wanted from this disk. The first is being asked.</summary>
    private readonly Queue<Address> _ahead = [];

    private string _after = "";
    private int _dropped;
    private long _used;
    private long _looked = Environment.TickCount64;
    private long _outsideSince = Environment.TickCount64;
    private bool _isLoaded;

    /// <summary>Made by <see cref="Props"/>.</summary>
    public ObjectUseActor(Parts parts)
    {
        _parts = parts;
        // A tenth is the error of what is counted; another one is for what happens while a node leaves.
        (_pause, _marksLast) = (parts.MarksLast / 10 < LongestPause ? parts.MarksLast / 10 : LongestPause, parts.MarksLast * 0.8);
        var known = ObjectUse.Load(_storage);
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

    /// <summary>What it works with.</summary>
    /// <param name="MayLoad">Told how long the node was away, once the replicator may load what is on disk.</param>
    /// <param name="MarksLast">How long it is remembered what was pruned.</param>
    /// <param name="Self">The node's disk.</param>
    /// <param name="Engine">Knows the replicas; null where there are none.</param>
    /// <param name="OnFatal">Lets the node start again.</param>
    public sealed record Parts(
        TaskCompletionSource<TimeSpan> MayLoad, TimeSpan MarksLast, ReplicaId Self, ReplicaEngine? Engine, Action<Exception> OnFatal);

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Away { get; }

    private Use Mine => new(_parts.Self, _used);

    private bool IsMember => _cluster.SelfMember.Status == MemberStatus.Up;

    /// <summary>The actor's props.</summary>
    public static Props Props(Parts parts) => Akka.Actor.Props.Create(() => new ObjectUseActor(parts));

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
            new ObjectUse(_used, DateTimeOffset.UtcNow).Save(_storage);
            foreach (var peer in Peers())
                Peer(peer).Tell(Mine);
            Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _pause);
            return;
        }
        else if (now - _outsideSince > _marksLast.TotalMilliseconds)
        {
            _parts.OnFatal(new StartAgainException("The node is restarting to compare its CRDTs with its peers, because it was outside the cluster for too long."));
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

    /// <summary>What others have is read from them. What only this disk has stays, since nobody can count it twice.</summary>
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
