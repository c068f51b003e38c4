using Akka.Actor;

namespace ActorDist.Cluster.Remoting;

/// <summary>Keeps Akka.Remote from taking a peer's dead process for the successor of its running one. Thread-safe.</summary>
/// <remarks>
/// If an inbound handshake has another UID than the one that Akka's writer knows, Akka quarantines the writer's. That is wrong if the
/// inbound connection is older: it may have waited in the kernel during a pause, or in Akka until the writer had connected.
/// </remarks>
/// <param name="isIdentified">
/// Whether the writer knows the UID. Its attempt must then not fail needlessly: Akka would forget the sequence numbers of system messages,
/// and the peer would quarantine this node.
/// </param>
internal sealed class PeerHandshakes(Func<Address, bool> isIdentified)
{
    /// <summary>Bounds the memory if peers keep arriving from new addresses.</summary>
    private const int MaxPeers = 4096;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string? Host, int? Port), Peer> _peers = [];

    /// <summary>Counts events, to record their order.</summary>
    private long _clock;

    /// <summary>Notes an accepted connection, and returns the decision on its handshake.</summary>
    public Func<Address, ulong, bool> BeginInbound()
    {
        lock (_lock)
        {
            var acceptedAt = ++_clock;
            return (origin, uid) => AdmitsCall(origin, uid, acceptedAt);
        }
    }

    /// <summary>Notes an attempt to connect, and returns the decision on the peer's reply.</summary>
    /// <param name="address">The peer.</param>
    /// <param name="onReplaced">Runs if a later process calls from that address. It runs under a lock, and must not block.</param>
    public Func<Address, ulong, bool> BeginOutbound(Address address, Action? onReplaced = null)
    {
        lock (_lock)
        {
            var beganAt = ++_clock;
            PeerAt(address).DialledAt = beganAt;
            return (_, uid) => AdmitsReply(address, uid, beganAt, onReplaced);
        }
    }

    private bool AdmitsCall(Address origin, ulong uid, long acceptedAt)
    {
        lock (_lock)
        {
            var peer = PeerAt(origin);
            var isKnownProcess = uid == peer.ReplyUid;

            // Another process has replied from that address since this connection arrived.
            if (!isKnownProcess && acceptedAt < peer.RepliedAt)
                return false;

            var isDialling = peer.DialledAt > peer.RepliedAt;
            if (isDialling || !isKnownProcess)
                peer.Callers.Add(uid);
            if (!isKnownProcess)
                peer.OnReplaced?.Invoke();
            return true;
        }
    }

    private bool AdmitsReply(Address address, ulong uid, long beganAt, Action? onReplaced)
    {
        lock (_lock)
        {
            var peer = PeerAt(address);
            var hasOtherCaller = peer.Callers.Any(caller => caller != uid);
            peer.Callers.Clear();
            peer.ReplyUid = uid;
            peer.OnReplaced = onReplaced;
            peer.RepliedAt = ++_clock;
            if (isIdentified(address))
                return true;

            // If the writer fails, Akka reads the waiting connections without comparing their UIDs. Overlapping attempts fail with it.
            if (hasOtherCaller)
                peer.RejectedAt = peer.RepliedAt;
            return beganAt > peer.RejectedAt;
        }
    }

    /// <summary>Ignores the protocol, because a transport sees addresses without Akka's prefix.</summary>
    private Peer PeerAt(Address address)
    {
        var key = (address.Host, address.Port);
        if (_peers.TryGetValue(key, out var peer))
            return peer;
        if (_peers.Count >= MaxPeers)
            _peers.Clear();
        return _peers[key] = new Peer();
    }

    private sealed class Peer
    {
        /// <summary>The UIDs of the inbound connections that may be waiting for the writer.</summary>
        public HashSet<ulong> Callers { get; } = [];

        public ulong? ReplyUid { get; set; }

        /// <summary>Belongs to the connection that received <see cref="ReplyUid"/>.</summary>
        public Action? OnReplaced { get; set; }

        public long DialledAt { get; set; }

        public long RepliedAt { get; set; }

        public long RejectedAt { get; set; }
    }
}
