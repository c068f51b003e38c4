using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Runs this node's <see cref="Replica"/> in turns. A turn handles the queued inputs, sends requests to peers, syncs all changes as one
/// batch, and then sends the replies that required durability. Inputs queue up during the sync, so under load many operations share one
/// fsync and one frame.
/// </summary>
internal sealed class ReplicaEngine : Engine<ReplicaEngine>
{
    /// <summary>The longest time for which a snapshot delays writes, in milliseconds.</summary>
    public const int MaxHoldMs = 750;

    private readonly EngineOptions _options;
    private readonly AcceptorStore _store;
    private readonly OutgoingFrames _frames;
    private readonly OperationTracker _tracker;
    private readonly ChosenFeed _feed;
    private readonly NodeEventLog _events;
    private readonly RegisterTrace _trace;
    private readonly Outbox _outbox = new();
    private SlowNodes.Snapshot? _avoided;
    private long _holdUntil;
    private string? _waitingFor = "the registers are being bootstrapped";

    /// <summary>Does nothing until it is started.</summary>
    public ReplicaEngine(
        EngineOptions options, AcceptorStore store, IReplicaChannel channel, NodeEventLog events, ChosenFeed feed,
        ArchiveCandidates receipts)
        : base("registers", options.OnFatal)
    {
        _options = options;
        _store = store;
        _feed = feed;
        _events = events;
        _trace = new RegisterTrace(events.Traces, options.Self, () => store.Meta.Configuration);
        _frames = new OutgoingFrames(options.Self, channel) { Events = events, Trace = _trace };
        _tracker = new OperationTracker(options, _frames, events, feed, receipts);
    }

    /// <summary>This node's replica; null until the disk belongs to a cluster.</summary>
    public Replica? Replica { get; private set; }

    /// <summary>
    /// The replica, or null until peers confirm that its disk is not an old copy. The other stores on the disk wait for this too.
    /// </summary>
    public Replica? Trusted => Replica is { IsTrusted: true } replica ? replica : null;

    /// <summary>The cluster that the disk belongs to; null for none yet.</summary>
    public string? Cluster => _store.Cluster;

    /// <summary>The reason that operations cannot be served yet, or null.</summary>
    public string? WaitingFor => !(Replica?.Configuration.Epoch > 0) ? Volatile.Read(ref _waitingFor)
        : Replica.IsTrusted ? null
        : "waiting for a majority of the replicas to confirm that this node's disk is not an old copy";

    /// <summary>The replicas to avoid. Set it before the engine starts.</summary>
    public SlowNodes SlowNodes { get; set; } = new();

    /// <summary>Collects the replica's outputs during the current turn.</summary>
    public Outbox Outbox => _outbox;

    /// <inheritdoc/>
    protected override long Now => Environment.TickCount64;

    /// <inheritdoc/>
    protected override long NextWake => Math.Min(
        _store.Unsynced > 0 ? _holdUntil : long.MaxValue,
        Math.Min(Replica?.NextWake ?? long.MaxValue, Math.Min(_tracker.NextWake, _frames.NextWake)));

    /// <summary>
    /// Delays syncs for at most <see cref="MaxHoldMs"/>, or ends that delay. To the protocol this looks like a slow disk. Call it only
    /// within a turn.
    /// </summary>
    /// <returns>The number of the last durable commit.</returns>
    public long HoldSyncs(bool isHeld, long now)
    {
        // Do not extend the deadline while changes are waiting for a sync, so that overlapping snapshots cannot prolong their delay.
        if (!isHeld)
            _holdUntil = 0;
        else if (_holdUntil == 0 || _store.Unsynced == 0)
            _holdUntil = now + MaxHoldMs;
        return _store.DurableCommit;
    }

    /// <summary>Sets the reason that bootstrap has not finished. Thread-safe.</summary>
    public void WaitFor(string reason) => Volatile.Write(ref _waitingFor, reason);

    /// <summary>Permanently binds the disk to a cluster. Call it only within a turn.</summary>
    public void JoinCluster(string cluster, long now)
    {
        if (Replica is not null)
            return;
        _store.JoinCluster(cluster);
        StartReplica(cluster, now);
    }

    /// <summary>Handles a local operation.</summary>
    internal void Take(Operation operation, long now)
    {
        SlowNodes.NoteOperation();
        if ((WaitingFor ?? (operation.Read is null ? _store.Shortage : null)) is { } reason)
            operation.Answer(new ConsensusAnswer(new Outcome(OutcomeKind.Failed, null, default, reason), null, null));
        else
            _tracker.Take(operation, Replica!, now, _outbox);
    }

    /// <summary>Handles a request to read or restore a complete register state.</summary>
    internal void Take(StateRequest request, long now)
    {
        if ((WaitingFor ?? (request.IsRead ? null : _store.Shortage)) is { } reason)
            request.TrySetResult(new Outcome(OutcomeKind.Failed, null, default, reason));
        else
            Replica!.Submit(now, request.AsRequest(now), _outbox);
    }

    /// <summary>Handles a frame from another replica.</summary>
    internal void Take(ReceivedFrame frame, long now)
    {
        if (Replica is null || frame.To != _options.Self || !string.Equals(frame.Cluster, _store.Cluster, StringComparison.Ordinal))
            return;
        _events.CatchUp(frame.Lamport);
        if (_trace.IsOn)
            _trace.Received(frame);
        _tracker.Heard(frame.From, now);
        var shortage = _store.Shortage;
        foreach (ref readonly var envelope in frame.Messages.AsSpan())
        {
            // With a full disk, ignore messages that require a write. The other replicas continue without this one.
            if (shortage is null || envelope.Message is not (RegisterProtocol.Prepare or RegisterProtocol.Accept or RegisterProtocol.Page))
                Replica.Receive(now, envelope, _outbox);
        }

        foreach (var forward in frame.Forwards)
        {
            if (shortage is null)
                _tracker.TakeForward(frame.From, forward, Replica, now, _outbox);
            else
                _tracker.Refuse(frame.From, forward, shortage);
        }

        foreach (var changed in frame.Changes)
            _feed.Deliver(changed);
        foreach (var reply in frame.Replies)
            _tracker.TakeReply(reply, Replica, now, _outbox);
    }

    /// <inheritdoc/>
    protected override void Begin(long now)
    {
        if (_store.Cluster is { } cluster)
            StartReplica(cluster, now);
    }

    private void StartReplica(string cluster, long now)
    {
        _frames.Cluster = cluster;
        Replica = new Replica(_options.ReplicaOptions(cluster), _store);
        Replica.Start(now, _outbox);
    }

    /// <inheritdoc/>
    protected override bool Step(long now, bool maySync)
    {
        if (Replica is null)
            return true;
        AvoidSlowReplicas(Replica);
        if (Replica.NextWake <= now)
            Replica.Tick(now, _outbox);
        _tracker.Tick(Replica, now, _outbox);
        Drain(now);

        // Requests leave before the sync, so that the other disks work at the same time as this one.
        _frames.Flush(now);
        if (_store.Unsynced == 0)
            return true;
        if (!maySync || now < _holdUntil || PutsOffSync(_store.Unsynced))
            return false;
        _holdUntil = 0;
        RegisterKey[]? traced = _trace.IsOn ? [.. _store.UnsyncedKeys] : null;
        _store.Sync();
        if (traced is not null)
            _trace.Synced(traced);
        now = Now;
        Replica.Durable(now, _store.DurableCommit, _outbox);
        Drain(now);

        // If more input is waiting, send these replies with the next turn's requests. This halves the number of frames under load.
        if (!HasArrived())
            _frames.Flush(now);
        return true;
    }

    private void AvoidSlowReplicas(Replica replica)
    {
        var slow = SlowNodes.Current;
        if (ReferenceEquals(slow, _avoided))
            return;

        _avoided = slow;
        _tracker.Avoid(slow.Disks);
        replica.Avoid(slow.Disks);
    }

    /// <summary>Dispatches the replica's outputs. Handling a completion may append more.</summary>
    private void Drain(long now)
    {
        var (messages, completions) = (_outbox.Messages, _outbox.Completions);
        for (var i = 0; i < completions.Count; i++)
            _tracker.Complete(completions[i], Replica!, now, _outbox);
        for (var i = 0; i < messages.Count; i++)
            _frames.Add(messages[i]);
        _outbox.Clear();
    }

    /// <inheritdoc/>
    protected override void Close(IReadOnlyList<IEngineInput<ReplicaEngine>> left) => _tracker.Close(
        left.SelectMany(input => input switch
        {
            Operation operation => [operation],
            OperationGroup group => group.Operations,
            _ => [],
        }));
}
