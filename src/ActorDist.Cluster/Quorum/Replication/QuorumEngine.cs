using System.Collections.Immutable;
using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>
/// Runs this node's <see cref="QuorumReplica"/> in turns, over the node's storage. It takes part once it is told of the
/// cluster and its replicas.
/// </summary>
internal sealed class QuorumEngine : Engine<QuorumEngine>
{
    private const string NotFounded = "the replica set has not been bootstrapped yet";

    private readonly QuorumEngineOptions _options;
    private readonly QuorumStore _store;
    private readonly OutgoingQuorumFrames _frames;
    private readonly NodeEventLog _events;
    private readonly QuorumOutbox _outbox = new();
    private readonly HashSet<SubmittedRequest> _underWay = [];
    private QuorumReplica? _replica;
    private (long Epoch, long Round) _handingOver;
    private ImmutableHashSet<ReplicaId> _unreachable = [];

    /// <summary>Does nothing until it is started.</summary>
    public QuorumEngine(QuorumEngineOptions options, QuorumStore store, IQuorumChannel channel, NodeEventLog events)
        : base("quorum", options.OnFatal)
    {
        (_options, _store, _events) = (options, store, events);
        _frames = new OutgoingQuorumFrames(channel);
    }

    /// <summary>This node's replica; null until the disk belongs to a cluster.</summary>
    public QuorumReplica? Replica => Volatile.Read(ref _replica);

    /// <summary>Why nothing can be done; null once the replicas are known.</summary>
    public string? WaitingFor => Replica is { Ring.Members.Count: > 0 } ? null : NotFounded;

    /// <summary>Hints kept here by the replica that they are for. Within a turn.</summary>
    public IReadOnlyDictionary<ReplicaId, long> Hints => _store.Hints;

    /// <summary>What was sent to other replicas. Within a turn.</summary>
    public QuorumTraffic Traffic => _frames.Traffic;

    /// <summary>Whether requests count on a replica now. May be called on any thread.</summary>
    public bool IsReachable(ReplicaId replica) => !Volatile.Read(ref _unreachable).Contains(replica);

    /// <summary>The node's name and disk.</summary>
    public Member Node => _options.Node;

    /// <inheritdoc/>
    protected override long Now => _options.Clock.Moment.Elapsed;

    /// <inheritdoc/>
    protected override long NextWake => _store.Unsynced > 0 ? 0 : _replica?.NextWake ?? long.MaxValue;

    /// <summary>Takes over a set of replicas. Within a turn.</summary>
    public void Install(string cluster, Placement placement)
    {
        if (_replica is null)
            Volatile.Write(ref _replica, new QuorumReplica(_options.ReplicaOptions(cluster), _store));
        _replica.Install(_options.Clock.Moment, placement, _outbox);
    }

    /// <summary>Takes note of whether a replica is believed to be up. Within a turn.</summary>
    public void Reachable(ReplicaId replica, bool isReachable)
    {
        _replica?.Reachable(_options.Clock.Moment, replica, isReachable, _outbox);
        Volatile.Write(ref _unreachable, isReachable ? _unreachable.Remove(replica) : _unreachable.Add(replica));
    }

    /// <summary>Begins a round of handing over, unless it was begun, and tells how the replica stands. Within a turn.</summary>
    public StoreReport HandOver(long epoch, long round)
    {
        if (_replica is null || _replica.Placement.Epoch != epoch)
            return new StoreReport(_replica?.Placement.Epoch ?? 0, Round: 0, Owed: null);
        if (round > 0 && _handingOver != (epoch, round))
        {
            _handingOver = (epoch, round);
            _replica.BeginHandOver(_options.Clock.Moment, _outbox);
        }

        var owed = _replica.OwedBeforeLeave;
        if (owed is not null && _store.Shortage is { } shortage)
            owed = $"is blocked: {shortage}";
        return new StoreReport(_replica.FollowedEpoch, round, owed);
    }

    /// <summary>Takes in an object of a backup. Within a turn.</summary>
    /// <returns>Why it is not taken; null where it is.</returns>
    public string? Restore(QuorumKey key, VersionedObject value) =>
        WaitingFor ?? _store.Shortage ?? _replica!.Restore(_options.Clock.Moment, key, value, _outbox);

    /// <summary>Objects in the order of their keys, those kept for another replica where one is named. Within a turn.</summary>
    public RecordPage<QuorumKey, QuorumRecord> Page(ReplicaId? hintFor, QuorumKey? after, int objects, long bytes) => _store.Page(hintFor, after, objects, bytes, out _);

    /// <summary>This node's copy of an object, or the hint that it keeps for a replica. Within a turn.</summary>
    public QuorumRecord? Load(ReplicaId? hintFor, QuorumKey key) => _store.Load(hintFor, key, out _);

    /// <summary>Begins an exchange of anti-entropy. Within a turn.</summary>
    public void Repair(ReplicaId peer) => _replica?.Repair(_options.Clock.Moment, peer, _outbox);

    /// <summary>A request of this node.</summary>
    internal void Take(SubmittedRequest request)
    {
        if ((WaitingFor ?? (request.Request.Operation == QuorumOperation.Get ? null : _store.Shortage)) is { } reason)
        {
            request.TrySetResult(new QuorumOutcome(OutcomeKind.Failed, reason));
            return;
        }

        _underWay.Add(request);
        _replica!.Submit(_options.Clock.Moment, request.Request, _outbox);
        // Answered at once or not, the outbox is handed out at the end of the turn.
    }

    /// <summary>What another replica sent; the replica drops what is of another cluster or for another disk.</summary>
    internal void Take(ReceivedQuorumFrame frame)
    {
        if (_replica is null)
            return;
        var (now, isFull) = (_options.Clock.Moment, _store.Shortage is not null);
        foreach (ref readonly var envelope in frame.Messages.AsSpan())
        {
            // On a full disk a replica is silent to whoever brings something: others take it in its place, and bring it when there is room.
            if (!isFull || envelope.Message is not (QuorumProtocol.Mint or QuorumProtocol.Store or QuorumProtocol.HandOff or QuorumProtocol.KeysDiffer or QuorumProtocol.Absorb))
                _replica.Receive(now, envelope, _outbox);
        }
    }

    /// <inheritdoc/>
    protected override bool Step(long now, bool maySync)
    {
        if (_replica is null)
            return true;
        if (_replica.NextWake <= now)
            _replica.Tick(_options.Clock.Moment, _outbox);
        Drain();
        // Requests leave before the sync, so that the other disks work at the same time as this one.
        _frames.Flush();
        if (_store.Unsynced == 0)
            return true;
        if (!maySync || PutsOffSync(_store.Unsynced))
            return false;
        _store.Sync();
        _replica.Durable(_options.Clock.Moment, _store.DurableCommit, _outbox);
        Drain();
        // When more has arrived meanwhile, these answers travel with the next turn's requests.
        if (!HasArrived())
            _frames.Flush();
        return true;
    }

    /// <inheritdoc/>
    protected override void Close(IReadOnlyList<IEngineInput<QuorumEngine>> left)
    {
        foreach (var request in _underWay)
        {
            request.TrySetResult(request.Request.Operation == QuorumOperation.Get
                ? new QuorumOutcome(OutcomeKind.Failed, "this node is shutting down")
                : new QuorumOutcome(OutcomeKind.Unknown, "this node is shutting down; the write may be on some replicas"));
        }

        foreach (var request in left.OfType<SubmittedRequest>())
            request.TrySetResult(new QuorumOutcome(OutcomeKind.Failed, "this node is shutting down"));
    }

    private void Drain()
    {
        foreach (var (request, outcome) in _outbox.Completions)
        {
            var submitted = (SubmittedRequest)request.Tag!;
            _underWay.Remove(submitted);
            submitted.TrySetResult(outcome);
        }

        foreach (var envelope in _outbox.Messages)
            _frames.Add(envelope);
        foreach (var notice in _outbox.Notices)
            Record(notice);
        _outbox.Clear();
    }

    private void Record(in QuorumNotice notice)
    {
        var kind = notice.Kind switch
        {
            QuorumNoticeKind.HintStored => EventKind.HintStored,
            QuorumNoticeKind.HintDelivered => EventKind.HintDelivered,
            QuorumNoticeKind.ReadRepaired => EventKind.RepairRead,
            _ => EventKind.RepairExchanged,
        };
        if (!_events.TakesSample(kind))
            return;
        var other = _replica!.Ring.NameOf(notice.Replica);
        var isFrom = notice.Kind is QuorumNoticeKind.Exchanged;
        _events.Record(kind, $"{notice.Key}", from: isFrom ? other : null, to: isFrom ? null : other);
    }
}
