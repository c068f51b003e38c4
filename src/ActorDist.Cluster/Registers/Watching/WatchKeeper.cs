using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;
using static ActorDist.Cluster.Registers.Watching.WatchProtocol;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>
/// Notifies local and remote watchers of register changes. A register's proposer sends each chosen state to the subscribed nodes, and
/// periodic reads cover lost notifications. All local watchers share one read, because many reads of a busy register would slow its
/// proposer.
/// </summary>
internal sealed class WatchKeeper : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "register-watch";

    /// <summary>Keys in one message: well under the frame limit at the longest keys.</summary>
    private const int KeysPerMessage = 128;

    /// <summary>
    /// The maximum number of registers watched for other nodes. Further subscriptions are dropped, and their watchers rely on polling.
    /// </summary>
    private const int MaxSubscribed = 10_000;

    /// <summary>How long a subscription of another node lasts.</summary>
    public static readonly TimeSpan SubscriptionLife = TimeSpan.FromSeconds(5);

    /// <summary>A watch stays active for this long after its last use, so that the next wait misses no change.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>The delay before the first poll, which lets the subscription reach the other nodes.</summary>
    private static readonly TimeSpan FirstRead = TimeSpan.FromMilliseconds(30);

    /// <summary>A register is polled if no notification has arrived for this long.</summary>
    private static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<RegisterKey, Watched> _watched = [];
    private readonly Dictionary<RegisterKey, Dictionary<ReplicaId, long>> _subscribed = [];
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ReplicaId _self;
    private readonly ChosenFeed _feed;
    private readonly int _keysPerMessage = Math.Min(KeysPerMessage, FramePieces.MessageLimit(Context.System) / (RegisterKey.MaxBytes + 4));
    private readonly NodeDirectory _directory;
    private readonly IConsensus _consensus;
    private List<ActorSelection> _peers = [];
    private long _directoryVersion = -1;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public WatchKeeper(ReplicaId self, ChosenFeed feed, NodeDirectory directory, IConsensus consensus)
    {
        (_self, _feed, _directory, _consensus) = (self, feed, directory, consensus);
        Receive<Wait>(Add);
        Receive<Forget>(Remove);
        Receive<Changed>(Deliver);
        Receive<Subscribe>(Subscribed);
        Receive<Tick>(_ => Renew());
        Receive<ReadDue>(due => Read(due.Key));
        Receive<Unread>(_ => { });
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(ReplicaId self, ChosenFeed feed, NodeDirectory directory, IConsensus consensus) =>
        Akka.Actor.Props.Create(() => new WatchKeeper(self, feed, directory, consensus));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);

    /// <inheritdoc />
    protected override void PostStop()
    {
        foreach (var wait in _watched.Values.SelectMany(watched => watched.Waits))
            wait.Waiter.TrySetCanceled();
    }

    private static bool TryEnd(Wait wait, Snapshot state)
    {
        try
        {
            return state.Version > wait.After && wait.Matters(state) && wait.Waiter.TrySetResult(state);
        }
        catch (Exception fault)
        {
            // One waiter's failing predicate must not affect the other waiters.
            return wait.Waiter.TrySetException(fault);
        }
    }

    private void Add(Wait wait)
    {
        if (!_watched.TryGetValue(wait.Key, out var watched))
        {
            _watched.Add(wait.Key, watched = new Watched(wait.Read));
            UpdateFeed(wait.Key);
            Tell([wait.Key]);
            Timers.StartSingleTimer(wait.Key, new ReadDue(wait.Key), FirstRead);
        }

        if (watched.Latest is not { } latest || !TryEnd(wait, latest))
            watched.Waits.Add(wait);
        watched.UsedAt = Environment.TickCount64;
    }

    private void Remove(Forget forget)
    {
        if (_watched.TryGetValue(forget.Key, out var watched))
            watched.Waits.RemoveAll(wait => ReferenceEquals(wait.Waiter, forget.Waiter));
    }

    private void Deliver(Changed changed)
    {
        if (_watched.TryGetValue(changed.Key, out var watched) && !(watched.Latest?.Version >= changed.State.Version))
        {
            watched.Latest = changed.State;
            watched.HeardAt = Environment.TickCount64;
            watched.Waits.RemoveAll(wait => TryEnd(wait, changed.State));
        }
    }

    private void Subscribed(Subscribe subscribe)
    {
        var until = Environment.TickCount64 + (long)SubscriptionLife.TotalMilliseconds;
        foreach (var key in subscribe.Keys)
        {
            if (!_subscribed.TryGetValue(key, out var subscribers))
            {
                if (_subscribed.Count >= MaxSubscribed)
                    continue;
                _subscribed.Add(key, subscribers = []);
            }

            subscribers[subscribe.Replica] = until;
            UpdateFeed(key);
        }
    }

    private void Renew()
    {
        var now = Environment.TickCount64;
        foreach (var (key, watched) in _watched.ToArray())
        {
            if (watched.Waits.Count > 0 || now - watched.UsedAt < Linger.TotalMilliseconds)
                continue;
            _watched.Remove(key);
            Timers.Cancel(key);
            UpdateFeed(key);
        }

        foreach (var keys in _watched.Keys.Chunk(_keysPerMessage))
            Tell(keys);
        foreach (var (key, subscribers) in _subscribed.ToArray())
        {
            foreach (var (subscriber, until) in subscribers.ToArray())
            {
                if (until < now)
                    subscribers.Remove(subscriber);
            }

            if (subscribers.Count == 0)
                _subscribed.Remove(key);
            UpdateFeed(key);
        }
    }

    private void Read(RegisterKey key)
    {
        if (!_watched.TryGetValue(key, out var watched))
            return;
        Timers.StartSingleTimer(key, new ReadDue(key), ReadInterval);
        if (watched.Waits.Count == 0 || Environment.TickCount64 - watched.HeardAt < ReadInterval.TotalMilliseconds)
            return;
        _ = _consensus.ExecuteAsync(key, watched.Read, new OperationOptions(ReadMode.Linearizable)).PipeTo(
            Self,
            Self,
            answer => answer.Outcome is { Kind: OutcomeKind.Done, State: { } state }
                ? new Changed(key, new Snapshot(state.Version, state.Exists, state.Content))
                : Unread.Instance);
    }

    private void UpdateFeed(RegisterKey key)
    {
        if (_subscribed.TryGetValue(key, out var subscribers))
            _feed.Watch(key, [.. subscribers.Keys]);
        else if (_watched.ContainsKey(key))
            _feed.Watch(key, []);
        else
            _feed.Unwatch(key);
    }

    private void Tell(IReadOnlyList<RegisterKey> keys)
    {
        if (_directoryVersion != _directory.Version)
        {
            _directoryVersion = _directory.Version;
            var self = _cluster.SelfAddress.ToString();
            _peers = [.. _directory.Nodes.Select(node => node.Address)
                .Where(address => !string.Equals(address, self, StringComparison.Ordinal))
                .Select(address => Context.ActorSelection($"{address}/user/{Name}"))];
        }

        var message = new Subscribe(keys, _self);
        foreach (var peer in _peers)
            peer.Tell(message);
    }

    /// <summary>A register with current or recent local waiters.</summary>
    private sealed class Watched(ReadOnlyMemory<byte> read)
    {
        public ReadOnlyMemory<byte> Read => read;

        /// <summary>The time of the last notification. Initially far in the past.</summary>
        public long HeardAt { get; set; } = long.MinValue / 2;

        public List<Wait> Waits { get; } = [];

        public Snapshot? Latest { get; set; }

        public long UsedAt { get; set; }
    }

    private sealed record ReadDue(RegisterKey Key) : INoSerializationVerificationNeeded;

    /// <summary>No quorum answered the read; the next one may.</summary>
    private sealed record Unread : INoSerializationVerificationNeeded
    {
        private Unread()
        {
        }

        public static Unread Instance { get; } = new();
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
