using System.Collections.Immutable;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>
/// Owns this node's copies and its connections to the other replicas, around the pure <see cref="QuorumReplica"/>. The mailbox does the
/// group commit: the first message of a batch queues a <see cref="Commit"/>, and all messages ahead of that share one fsync and one frame
/// per peer.
/// </summary>
internal sealed class ReplicaActor : UntypedActor, IWithTimers
{
    private readonly QuorumActors _node;
    private readonly QuorumStore _store;
    private readonly OutgoingQuorumFrames _frames;
    private readonly ReplicaMaintenance _maintenance;
    private readonly QuorumOutbox _outbox = new();
    private readonly List<(IActorRef To, object Reply)> _afterSync = [];
    private readonly WakeTimer _timer = new();
    private ImmutableHashSet<ReplicaId> _unreachable = [];
    private QuorumReplica _protocol = null!;

    public ReplicaActor(QuorumActors node, QuorumStore store, IQuorumChannel channel)
    {
        _node = node;
        _store = store;
        _frames = new OutgoingQuorumFrames(channel, node.Events.Log);
        _maintenance = new ReplicaMaintenance(store, _frames, _outbox);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private Moment Now => _node.Options.Clock.Moment;

    private ReplicaId Id => _node.Self.Id;

    protected override void OnReceive(object message) => WaitingForRing(message);

    private static bool NeedsSpace(QuorumProtocol.Message message) => message
        is QuorumProtocol.Mint or QuorumProtocol.Store or QuorumProtocol.HandOff or QuorumProtocol.KeysDiffer or QuorumProtocol.Absorb;

    /// <summary>
    /// The initial behaviour, until the disk is known to be current and the ring arrives. It drops messages from peers, which resend them.
    /// </summary>
    private void WaitingForRing(object message)
    {
        _node.Backlog.Clear();
        if (message is RingChanged ring)
        {
            _protocol = new QuorumReplica(_node.Options.ReplicaOptions(ring.Cluster), _store) { HasSeparateCoordinator = true };
            Idle(ring);
        }
        else if (message is Maintenance request)
        {
            Sender.Tell(_maintenance.Handle(request, replica: null, Now));
        }
    }

    /// <summary>The behaviour while all changes are on disk. Any message opens a batch.</summary>
    private void Idle(object message)
    {
        Become(Batching);
        Batching(message);
        Self.Tell(new Commit());
    }

    /// <summary>
    /// The behaviour while a batch is open. Changes collect in memory, and the protocol holds back the replies that depend on them.
    /// </summary>
    private void Batching(object message)
    {
        switch (message)
        {
            case AskReplicas ask:
                Route(ask.Envelopes);
                break;
            case PeerMessages peers:
                Accept(peers.Envelopes);
                break;
            case Commit:
                CommitBatch();
                Become(Idle);
                break;
            case Wake:
                _timer.Fired();
                _protocol.Tick(Now, _outbox);
                break;
            case RingChanged ring:
                Follow(ring);
                break;
            case Maintenance request:
                _afterSync.Add((Sender, _maintenance.Handle(request, _protocol, Now)));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void CommitBatch()
    {
        // Requests leave first, so that the peers' disks work at the same time as this one.
        SendOutputs();
        if (_store.Unsynced > 0)
        {
            var traced = _node.Events.TracedKeys(_store);
            _store.Sync();
            _node.Events.Synced(traced);
            _protocol.Durable(Now, _store.DurableCommit, _outbox);
            SendOutputs();
        }

        _node.Backlog.Clear();
        foreach (var (to, reply) in _afterSync)
            to.Tell(reply);
        _afterSync.Clear();
        _timer.Set(Timers, Self, _protocol.NextWake, Now);
    }

    private void Route(QuorumEnvelope[] envelopes)
    {
        foreach (var envelope in envelopes)
        {
            if (envelope.To != Id)
            {
                _outbox.Messages.Add(envelope);
                continue;
            }

            _node.Events.Sent(envelope);
            _protocol.Receive(Now, envelope, _outbox);
        }
    }

    private void Accept(IReadOnlyList<QuorumEnvelope> envelopes)
    {
        var now = Now;
        var isFull = _store.Shortage is not null;
        foreach (var envelope in envelopes)
        {
            // A replica with a full disk ignores writes, so that a fallback keeps them as hints.
            if (!isFull || !NeedsSpace(envelope.Message))
                _protocol.Receive(now, envelope, _outbox);
        }
    }

    private void SendOutputs()
    {
        foreach (var envelope in _outbox.Messages)
            _node.Events.Sent(envelope);

        // This replica's replies leave before the peers are asked, so a read with r = 1 prefers the local copy.
        var own = _outbox.Messages.Where(envelope => envelope.To == Id).ToArray();
        if (own.Length > 0)
            _node.Coordinator.Tell(new ReplicaReplies(own));
        _node.Events.Record(_outbox.Notices);
        foreach (var envelope in _outbox.Messages)
        {
            if (envelope.To != Id)
                _frames.Add(envelope);
        }

        _frames.Flush();
        _outbox.Clear();
    }

    private void Follow(RingChanged ring)
    {
        if (ring.Placement != _protocol.Placement)
            _protocol.Install(Now, ring.Placement, _outbox);
        foreach (var peer in _unreachable.SymmetricExcept(ring.Unreachable))
            _protocol.Reachable(Now, peer, !ring.Unreachable.Contains(peer), _outbox);
        _unreachable = ring.Unreachable;
    }
}
