using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Runs this node's <see cref="Replica"/> in turns: takes what has arrived, lets requests to other replicas leave, makes
/// all changes durable as one synced batch, then lets the answers leave that waited for it. While it syncs the next turn gathers, so
/// under load many operations share a sync and a frame.
/// </summary>
internal sealed class ReplicaEngine : Engine<ReplicaEngine>
{
    /// <summary>The longest time for which a snapshot delays writes, in milliseconds.</summary>
    public const int MaxHoldMs = 750;

    private readonly EngineOptions _options;
    private readonly AcceptorStore _store;
    private readonly OutgoingFrames _frames;
    private readonly OperationDesk _desk;
    private readonly ChosenFeed _feed;
    private readonly NodeEventLog _events;
    private readonly RegisterTrace _trace;
    private readonly Outbox _outbox = new();
    private long _holdUntil;
    private string? _waitingFor = "the registers are being bootstrapped";

    /// <summary>Does nothing until it is started.</summary>
    public ReplicaEngine(
        EngineOptions options, AcceptorStore store, IReplicaChannel channel, NodeEventLog events, ChosenFeed feed, ReceiptOffers receipts)
        : base("registers", options.OnFatal)
    {
        _options = options;
        _store = store;
        _feed = feed;
        _events = events;
        _trace = new RegisterTrace(events.Traces, options.Self, () => store.Meta.Configuration);
        _frames = new OutgoingFrames(options.Self, channel) { Events = events, Trace = _trace };
        _desk = new OperationDesk(options, _frames, events, feed, receipts);
    }

    /// <summary>This node's replica; null until the disk belongs to a cluster.</summary>
    public Replica? Replica { get; private set; }

    /// <summary>The replica once its disk is known to be the one that it was; null before. Other stores on the same disk take part with it.</summary>
    public Replica? Trusted => Replica is { IsTrusted: true } replica ? replica : null;

    /// <summary>The cluster that the disk belongs to; null for none yet.</summary>
    public string? Cluster => _store.Cluster;

    /// <summary>Why no operation can be done; null once the registers are founded.</summary>
    public string? WaitingFor => !(Replica?.Configuration.Epoch > 0) ? Volatile.Read(ref _waitingFor)
        : Replica.IsTrusted ? null
        : "waiting for a majority of the replicas to confirm that this node's disk is not an old copy";

    /// <summary>What the step under way wants done; for calls that step the replica.</summary>
    public Outbox Outbox => _outbox;

    /// <inheritdoc/>
    protected override long Now => Environment.TickCount64;

    /// <inheritdoc/>
    protected override long NextWake => Math.Min(
        _store.Unsynced > 0 ? _holdUntil : long.MaxValue,
        Math.Min(Replica?.NextWake ?? long.MaxValue, Math.Min(_desk.NextWake, _frames.NextWake)));

    /// <summary>
    /// Delays syncs for at most <see cref="MaxHoldMs"/>, or ends that delay. To the protocol this is a slow disk. Within a turn.
    /// </summary>
    /// <returns>The number of the last durable commit.</returns>
    public long HoldSyncs(bool isHeld, long now)
    {
        // Only a sync or a release resets the time, so overlapping snapshots cannot prolong the delay.
        if (!isHeld)
            _holdUntil = 0;
        else if (_holdUntil == 0 || _store.Unsynced == 0)
            _holdUntil = now + MaxHoldMs;
        return _store.DurableCommit;
    }

    /// <summary>Says why the registers are not founded yet. May be called on any thread.</summary>
    public void WaitFor(string reason) => Volatile.Write(ref _waitingFor, reason);

    /// <summary>Binds the disk to a cluster for good. Within a turn.</summary>
    public void JoinCluster(string cluster, long now)
    {
        if (Replica is not null)
            return;
        _store.JoinCluster(cluster);
        StartReplica(cluster, now);
    }

    /// <summary>An operation of this node.</summary>
    internal void Take(Operation operation, long now)
    {
        if ((WaitingFor ?? (operation.Read is null ? _store.Shortage : null)) is { } reason)
            operation.Answer(new ConsensusAnswer(new Outcome(OutcomeKind.Failed, null, default, reason), null, null));
        else
            _desk.Take(operation, Replica!, now, _outbox);
    }

    /// <summary>A register's state as a whole.</summary>
    internal void Take(StateRequest request, long now)
    {
        if ((WaitingFor ?? (request.IsRead ? null : _store.Shortage)) is { } reason)
            request.TrySetResult(new Outcome(OutcomeKind.Failed, null, default, reason));
        else
            Replica!.Submit(now, request.AsRequest(now), _outbox);
    }

    /// <summary>What another replica sent.</summary>
    internal void Take(ReceivedFrame frame, long now)
    {
        if (Replica is null || frame.To != _options.Self || !string.Equals(frame.Cluster, _store.Cluster, StringComparison.Ordinal))
            return;
        _events.CatchUp(frame.Lamport);
        if (_trace.IsOn)
            _trace.Received(frame);
        _desk.Heard(frame.From, now);
        var shortage = _store.Shortage;
        foreach (ref readonly var envelope in frame.Messages.AsSpan())
        {
            // On a full disk a replica is silent to whoever changes something; the others go on without it.
            if (shortage is null || envelope.Message is not (RegisterProtocol.Prepare or RegisterProtocol.Accept or RegisterProtocol.Page))
                Replica.Receive(now, envelope, _outbox);
        }

        foreach (var forward in frame.Forwards)
        {
            if (shortage is null)
                _desk.TakeForward(frame.From, forward, Replica, now, _outbox);
            else
                _desk.Refuse(frame.From, forward, shortage);
        }

        foreach (var changed in frame.Changes)
            _feed.Deliver(changed);
        foreach (var reply in frame.Replies)
            _desk.TakeReply(reply, Replica, now, _outbox);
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
        if (Replica.NextWake <= now)
            Replica.Tick(now, _outbox);
        _desk.Tick(Replica, now, _outbox);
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

        // When more has arrived meanwhile, these answers travel with the next turn's requests: half as many frames under load.
        if (!HasArrived())
            _frames.Flush(now);
        return true;
    }

    /// <summary>Carries out what the replica wants done; an answer may make it want more.</summary>
    private void Drain(long now)
    {
        var (messages, completions) = (_outbox.Messages, _outbox.Completions);
        for (var i = 0; i < completions.Count; i++)
            _desk.Complete(completions[i], Replica!, now, _outbox);
        for (var i = 0; i < messages.Count; i++)
            _frames.Add(messages[i]);
        _outbox.Clear();
    }

    /// <inheritdoc/>
    protected override void Close(IReadOnlyList<IEngineInput<ReplicaEngine>> left) => _desk.Close(
        left.SelectMany(input => input switch
        {
            Operation operation => [operation],
            OperationGroup group => group.Operations,
            _ => [],
        }));
}
