using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Coordinating;
using ActorDist.Core.Quorum.HandingOff;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Repairing;
using ActorDist.Core.Quorum.Storing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum;

/// <summary>
/// A node's quorum store state machine: replica, coordinator, hinted handoff and anti-entropy (DeCandia et al., "Dynamo", SOSP 2007, with
/// dotted version vectors). It has no I/O, clock or randomness. Call one method at a time, then drain the <see cref="QuorumOutbox"/>.
/// Replies that depend on unsynced changes are held until <see cref="Durable"/>.
/// </summary>
/// <remarks>
/// If r + w exceeds n and quorums are strict, a get sees every put acknowledged before it began, or a value that replaced it. The store is
/// not linearizable: without blocking repair, an unacknowledged put can appear, disappear and reappear. A sloppy quorum gives no read
/// guarantee until its hints are delivered.
/// </remarks>
internal sealed class QuorumReplica : IQuorumPort
{
    private readonly QuorumReplicaOptions _options;
    private readonly IQuorumStore _store;
    private readonly HashForest _trees;
    private readonly LocalCopies _copies;
    private readonly Coordinator _coordinator;
    private readonly ForestBuilder _builder;
    private readonly HintedHandOff _handOff;
    private readonly AntiEntropy _antiEntropy;
    private readonly HandOver _handOver;
    private readonly HeldOutputs<QuorumEnvelope> _held = new();
    private readonly Queue<QuorumEnvelope> _toSelf = new();
    private readonly HashSet<ReplicaId> _unreachable = [];
    private Placement _placement = Placement.None;
    private QuorumOutbox _box = new();
    private Moment _now;
    private long _numbers;

    /// <summary>Starts from what the store holds, which must all be durable. It takes part once it has a ring.</summary>
    public QuorumReplica(QuorumReplicaOptions options, IQuorumStore store)
    {
        _options = options;
        _store = store;
        _trees = new HashForest(options);
        _copies = new LocalCopies(this, options, store, _trees);
        _coordinator = new Coordinator(this, options);
        _builder = new ForestBuilder(this, options, store, _trees, _copies);
        _handOff = new HintedHandOff(this, options, store, _copies, _builder);
        _antiEntropy = new AntiEntropy(this, options, store, _trees, _copies);
        _handOver = new HandOver(this, options.Self, store, _trees, _antiEntropy, _handOff);
    }

    /// <summary>The current ring. During a change, this is the old one.</summary>
    public ReplicaRing Ring => _placement.Old;

    /// <summary>If set, a <see cref="QuorumCoordinator"/> runs this node's requests, and the replies to it leave through the outbox.</summary>
    internal bool HasSeparateCoordinator { get; init; }

    /// <summary>Where keys are placed, on two rings while the replicas change.</summary>
    public Placement Placement => _placement;

    /// <summary>The oldest placement epoch that this node or any of its unanswered requests uses.</summary>
    public long FollowedEpoch => Math.Min(_placement.Epoch, _coordinator.OldestEpoch ?? long.MaxValue);

    /// <summary>A description of the remaining handover work, or null if the handover is complete or has not started.</summary>
    public string? OwedBeforeLeave => _handOver.Owed;

    /// <summary>When <see cref="Tick"/> is due, in elapsed milliseconds; <see cref="long.MaxValue"/> when nothing waits for time to pass.</summary>
    public long NextWake => Math.Min(
        Math.Min(_coordinator.NextWake, _builder.NextWake),
        Math.Min(_handOver.NextWake, Math.Min(_handOff.NextWake, _antiEntropy.NextWake)));

    /// <summary>The requests that it coordinates now, with the replicas' answers so far.</summary>
    public IEnumerable<(QuorumRequest Request, IReadOnlyList<ReplicaAnswer> Answers)> Requests =>
        _coordinator.Requests.Select(each => (each.Request, (IReadOnlyList<ReplicaAnswer>)each.Answers()));

    /// <summary>Current activity and counters.</summary>
    public QuorumStatistics Statistics => new(
        _coordinator.Count,
        _coordinator.Repairs,
        _handOff.HandedOff,
        _antiEntropy.Completed,
        _antiEntropy.Repaired,
        _trees.IsBuilt,
        _antiEntropy.IsUnderWay);

    /// <summary>Installs a ring, which must be the same on every node. Objects whose primaries changed start to move.</summary>
    public void Install(Moment now, ReplicaRing ring, QuorumOutbox outbox) => Install(now, new Placement(0, ring), outbox);

    /// <summary>
    /// Installs a placement. A ring change must pass through a joint placement. Install the new ring alone only after every node uses both
    /// rings and every reachable replica has finished its handover.
    /// </summary>
    public void Install(Moment now, Placement placement, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _placement = placement;
        _builder.Restart();
        _handOver.Reset();
        _antiEntropy.RingChanged();
        _handOff.LookSoon();
        End();
    }

    /// <summary>Records whether a replica is reachable. This affects only performance and sloppy quorums.</summary>
    public void Reachable(Moment now, ReplicaId replica, bool isReachable, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        if (isReachable && _unreachable.Remove(replica))
            _handOff.LookSoon();
        else if (!isReachable && replica != _options.Self)
            _unreachable.Add(replica);
        End();
    }

    /// <summary>
    /// Starts fetching this replica's objects from its peers and delivering its hints. Call it once every node has adopted the placement
    /// (<see cref="FollowedEpoch"/>). <see cref="OwedBeforeLeave"/> reports progress.
    /// </summary>
    public void BeginHandOver(Moment now, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _handOver.Begin();
        End();
    }

    /// <summary>Submits a request. It fails immediately if it is invalid or too few replicas are reachable.</summary>
    public void Submit(Moment now, QuorumRequest request, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _coordinator.Submit(request);
        End();
    }

    /// <summary>Handles a message from another replica.</summary>
    public void Receive(Moment now, in QuorumEnvelope envelope, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        Dispatch(envelope);
        End();
    }

    /// <summary>Reports that a commit is durable, which releases the replies that waited for it.</summary>
    public void Durable(Moment now, long commit, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _held.Release(commit, Send);
        End();
    }

    /// <summary>Runs the timers. Call it when <see cref="NextWake"/> is due. Extra calls are harmless.</summary>
    public void Tick(Moment now, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _coordinator.Wake();
        _builder.Wake();
        _handOff.Wake();
        _handOver.Wake();
        _antiEntropy.Wake();
        End();
    }

    /// <summary>Begins an exchange of anti-entropy with one other replica now, if the trees are built.</summary>
    public void Repair(Moment now, ReplicaId peer, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _antiEntropy.Begin(peer);
        End();
    }

    /// <summary>Rebuilds the hash trees from disk, so that the next exchanges restore any objects that the disk has lost.</summary>
    public void RebuildTrees(Moment now, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        _builder.Restart();
        End();
    }

    /// <summary>Restores an object from a backup as hints for its current primaries. They merge it, so newer versions survive.</summary>
    /// <returns>The reason for rejection, or null.</returns>
    public string? Restore(Moment now, QuorumKey key, VersionedObject value, QuorumOutbox outbox)
    {
        Begin(now, outbox);
        var fault = Ring.Members.Count == 0
            ? "the replicas are not known yet"
            : _copies.AdmitStored(_copies.ForTransfer(key, value), now.Wall);
        if (fault is null)
            _builder.Share(key, value);
        _handOff.LookSoon();
        End();
        return fault;
    }

    /// <summary>What this replica itself holds for a key, durable or not.</summary>
    public QuorumRecord? Inspect(QuorumKey key) => _store.Load(hintFor: null, key, out _);

    Moment ICoordinatorPort.Now => _now;

    bool ICoordinatorPort.IsReachable(ReplicaId replica) => !_unreachable.Contains(replica);

    /// <summary>The number includes the incarnation, so that a reply from before a restart cannot match a new request.</summary>
    long ICoordinatorPort.NextNumber() => _options.Incarnation << 40 | ++_numbers;

    void ICoordinatorPort.Send(ReplicaId to, Message message) => Send(Enclose(to, message));

    void IQuorumPort.Reply(ReplicaId to, in QuorumReply reply) => Reply(to, reply);

    void ICoordinatorPort.Notice(QuorumNoticeKind kind, QuorumKey key, ReplicaId replica) => _box.Notices.Add(new QuorumNotice(kind, key, replica));

    void ICoordinatorPort.Complete(QuorumRequest request, QuorumOutcome outcome) =>
        _box.Completions.Add(new QuorumCompletion(request, outcome));

    private void Begin(Moment now, QuorumOutbox outbox)
    {
        _now = now;
        _box = outbox;
    }

    private void End()
    {
        while (_toSelf.TryDequeue(out var envelope))
            Dispatch(envelope);
    }

    private void Dispatch(in QuorumEnvelope envelope)
    {
        // Drop a message for another cluster, or for a disk that this node no longer has.
        if (!string.Equals(envelope.Cluster, _options.Cluster, StringComparison.Ordinal) || envelope.To != _options.Self)
            return;
        var from = envelope.From;
        switch (envelope.Message)
        {
            case Read or Mint or Store when IsOutdated(envelope):
                Reply(from, new QuorumReply(new Refused(RequestOf(envelope.Message), "the replica set changed; try again"), 0));
                break;
            case Read read:
                Reply(from, _copies.Read(read));
                break;
            case Mint mint:
                Reply(from, _copies.Mint(from, mint, _now.Wall));
                break;
            case Store store:
                Reply(from, _copies.Store(store, _now.Wall));
                break;
            case HandOff handOff:
                Reply(from, _handOff.Take(handOff));
                break;
            case HandedOff handed:
                _handOff.Receive(from, handed);
                break;
            default:
                if (!_coordinator.Receive(from, envelope.Message))
                    _antiEntropy.Receive(from, envelope.Message);
                break;
        }
    }

    private void Reply(ReplicaId to, in QuorumReply reply)
    {
        var envelope = Enclose(to, reply.Message);
        if (reply.After <= _store.DurableCommit)
            Send(envelope);
        else
            _held.Add(reply.After, envelope);
    }

    /// <summary>
    /// Whether the sender is more than one epoch behind, as after a long pause. Its writes could miss all current replicas.
    /// </summary>
    private bool IsOutdated(in QuorumEnvelope envelope) => envelope.Epoch > 0 && envelope.Epoch < _placement.Epoch - 1;

    private static long RequestOf(Message message) => message switch
    {
        Read read => read.Request,
        Mint mint => mint.Request,
        Store store => store.Request,
        _ => 0,
    };

    private QuorumEnvelope Enclose(ReplicaId to, Message message) =>
        new(_options.Self, to, _options.Cluster, message) { Epoch = _placement.Epoch };

    private void Send(QuorumEnvelope envelope)
    {
        if (envelope.To == _options.Self && !(HasSeparateCoordinator && QuorumCoordinator.Handles(envelope.Message)))
            _toSelf.Enqueue(envelope);
        else
            _box.Messages.Add(envelope);
    }
}
