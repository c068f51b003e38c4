using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Latency;

/// <summary>Pings the other replicas for <see cref="SlowReplicaRule"/>, and publishes its result in <see cref="SlowNodes"/>.</summary>
internal sealed class LatencyActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "latency";

    private const long IntervalMs = 250;

    /// <summary>A peer has one ping outstanding at most, so a pause yields one slow sample and not a series.</summary>
    private const long PingTimeoutMs = 2_000;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ReplicaMembership _replicas = ReplicaMembership.Get(Context.System);
    private readonly SlowNodes _slowNodes = SlowNodes.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<UniqueAddress, Peer> _peers = [];
    private readonly ReplicaId _self;
    private readonly Func<TimeSpan> _syncTime;
    private readonly SlowReplicaRule _rule;
    private bool _hasOperations;
    private bool _hasPeerOperations;

    public LatencyActor(ReplicaId self, Func<TimeSpan> syncTime)
    {
        _self = self;
        _syncTime = syncTime;
        _rule = new SlowReplicaRule(self);
        Receive<Tick>(_ => OnTick());
        Receive<Ping>(OnPing);
        Receive<Pong>(OnPong);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private static long Now => Environment.TickCount64;

    /// <param name="self">This node's disk.</param>
    /// <param name="syncTime">Returns how long an fsync takes here. It must not wait for the disk.</param>
    public static Props Props(ReplicaId self, Func<TimeSpan> syncTime) =>
        Akka.Actor.Props.Create(() => new LatencyActor(self, syncTime)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), TimeSpan.FromMilliseconds(IntervalMs));

    private void OnTick()
    {
        _hasOperations = _slowNodes.TakeWanted();

        // A slow replica gets no work that would show its recovery, so the pings continue.
        var isWanted = _hasOperations || _hasPeerOperations || !_rule.Slow.IsEmpty;
        _hasPeerOperations = false;
        if (!isWanted || _replicas.Current is not { } quorum)
            return;

        UpdatePeers(quorum);
        Compare();
        foreach (var peer in _peers.Values.Where(peer => peer.AskedAt is not { } askedAt || Now - askedAt > PingTimeoutMs))
            Ask(peer);
    }

    private void UpdatePeers(ReplicaQuorum quorum)
    {
        var state = _cluster.State;
        var reachable = state.Members
            .Where(member => member.Status is MemberStatus.Up && !state.Unreachable.Contains(member))
            .Where(member => !member.Address.Equals(_cluster.SelfAddress) && quorum.Members.Contains(member.UniqueAddress))
            .ToDictionary(member => member.UniqueAddress);
        foreach (var gone in _peers.Keys.Except(reachable.Keys).ToList())
            _peers.Remove(gone);

        foreach (var member in reachable.Values.Where(member => !_peers.ContainsKey(member.UniqueAddress)))
            _peers[member.UniqueAddress] = new Peer(member.Address, quorum.LikelyDiskOf(member));
    }

    private void Ask(Peer peer)
    {
        peer.AskedAt = Now;
        Context.ActorSelection(new RootActorPath(peer.Address) / "user" / Name).Tell(new Ping(peer.AskedAt.Value, _hasOperations));
    }

    private void OnPing(Ping ping)
    {
        // A node that clients use learns from its peers that it is slow, so they must compare too.
        _hasPeerOperations |= ping.HasOperations;
        var isSenderSlow = _slowNodes.Current.Addresses.Contains(Sender.Path.Address);
        Sender.Tell(new Pong(ping.SentAt, (long)_syncTime().TotalMilliseconds, isSenderSlow));
    }

    private void OnPong(Pong pong)
    {
        if (PeerOf(Sender) is not { } peer || peer.AskedAt != pong.SentAt)
            return;

        var roundTrip = Now - pong.SentAt;
        peer.AskedAt = null;
        _rule.Answered(peer.Disk, roundTrip + pong.SyncMs, pong.FindsYouSlow, Now);
        Compare();

        var hasMissedTick = roundTrip > IntervalMs;
        if (hasMissedTick && _hasOperations)
            Ask(peer);
    }

    private Peer? PeerOf(IActorRef actor) => _peers.Values.FirstOrDefault(peer => peer.Address.Equals(actor.Path.Address));

    private void Compare()
    {
        var replicas = _replicas.Current?.Replicas ?? Configuration.None;
        _rule.Compare(replicas, Now);
        var slow = _rule.Slow;
        var before = _slowNodes.Current;
        if (ReferenceEquals(slow, before.Disks))
            return;

        var addresses = _peers.Values.Where(peer => slow.Contains(peer.Disk)).Select(peer => peer.Address);
        var names = replicas.Members.Where(member => slow.Contains(member.Id)).Select(member => member.Name);
        var after = new SlowNodes.Snapshot(slow, [.. addresses], [.. names], slow.Contains(_self));
        _slowNodes.Current = after;
        foreach (var name in after.Names.Except(before.Names))
            _log.Info("{Replica} has a much slower disk or link than the other replicas. Requests now avoid it", name);

        foreach (var name in before.Names.Except(after.Names))
            _log.Info("{Replica} no longer counts as slow", name);
    }

    /// <summary>The time is on the sender's clock.</summary>
    public sealed record Ping(long SentAt, bool HasOperations) : NodeDirectory.IMessage;

    public sealed record Pong(long SentAt, long SyncMs, bool FindsYouSlow) : NodeDirectory.IMessage;

    private sealed record Tick : INoSerializationVerificationNeeded;

    private sealed class Peer(Address address, ReplicaId disk)
    {
        public Address Address => address;

        public ReplicaId Disk => disk;

        /// <summary>When the unanswered ping was sent, or null.</summary>
        public long? AskedAt { get; set; }
    }
}
