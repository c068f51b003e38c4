using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Operations;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>The local replica of one operation-based CRDT: its state, causal broadcast, waiting clients and watchers.</summary>
internal sealed class OperationCrdtReplica : IBroadcastPort, IBroadcastStore
{
    /// <summary>
    /// The state size is checked after every SizedEvery bytes of operations. Each operation counts as its payload plus PerOperation bytes.
    /// </summary>
    private const int SizedEvery = 8 * 1024, PerOperation = 128;

    private readonly OperationType _type;
    private readonly OperationCrdtReplicas _all;
    private readonly DeletableObject _state;
    private readonly FaultyDelivery? _faulty;
    private readonly Dictionary<Dot, Waiter> _waiters = [];
    private readonly List<ChannelWriter<CrdtView>> _followers = [];
    private VectorClock _shown;
    private long _place;
    private long _commit;
    private long _unsized = SizedEvery;

    /// <summary>Recovers a CRDT from its stored checkpoint and log.</summary>
    /// <param name="name">The CRDT.</param>
    /// <param name="all">The resources shared with the node's other CRDTs.</param>
    /// <param name="checkpoint">The stored checkpoint.</param>
    /// <param name="log">The stored log.</param>
    /// <param name="place">The next log index.</param>
    /// <exception cref="FormatException">The checkpoint or the log is damaged.</exception>
    public OperationCrdtReplica(
        CrdtName name, OperationCrdtReplicas all, BroadcastCheckpoint checkpoint, ImmutableArray<Operation> log, long place)
    {
        (Name, _type, _all, _place) = (name, (OperationType)name.Type, all, place);
        _state = new DeletableObject(() => _type.Create(all.Origin));
        _faulty = all.Faults is { } faults ? new FaultyDelivery(_state, all.Origin.Replica, faults.Times, faults.Every) : null;
        Broadcast = new CausalBroadcast(all.Origin, all.Options, (IDelivery?)_faulty ?? _state, this, this, checkpoint, log);
        _shown = Broadcast.Delivered;
    }

    public CrdtName Name { get; }

    public CausalBroadcast Broadcast { get; }

    /// <inheritdoc/>
    public long DurableCommit { get; private set; }

    public bool IsDeleted => _state.IsDeleted;

    /// <summary>The CRDT's current value.</summary>
    /// <exception cref="CrdtRefusedException">It was deleted.</exception>
    public JsonNode Value => _type.Value(Living);

    /// <summary>Returns the CRDT's internal state as JSON.</summary>
    /// <exception cref="CrdtRefusedException">It was deleted.</exception>
    public JsonObject Raw()
    {
        var json = new StateJson(origin => _all.NameOf(origin.Replica));
        var raw = _type.Raw(Living, json);
        raw["delivered"] = json.Of(Broadcast.Delivered);
        raw["stable"] = json.Of(Broadcast.Stable);
        raw["log"] = Broadcast.LogLength;
        raw["pending"] = Broadcast.Pending;
        if (_faulty is not null)
            raw["faultyDeliveries"] = _faulty.Suffered;
        return raw;
    }

    /// <summary>Applies and broadcasts an update.</summary>
    /// <param name="change">The update.</param>
    /// <param name="level">The replicas that must confirm it.</param>
    /// <param name="client">Receives the outcome.</param>
    /// <param name="until">The deadline, in milliseconds on the node's clock.</param>
    /// <exception cref="CrdtRefusedException">The update is invalid, or the CRDT was deleted or has reached its size limit.</exception>
    public void Change(CrdtChange change, CrdtLevel level, IActorRef client, long until)
    {
        _type.Require(change);
        var living = Living;

        // A full CRDT still accepts removals and replacements.
        if (change is { IsRestored: false } and ({ Act: "add" } or { Insert.Length: > 0 }))
            RequireSize();
        Make(Prepare, level, client, until);

        byte[] Prepare()
        {
            var payload = _type.Prepare(living, change);
            _unsized += payload.Length + PerOperation;
            return payload;
        }
    }

    /// <summary>Deletes the CRDT permanently.</summary>
    /// <param name="level">The replicas that must confirm the deletion.</param>
    /// <param name="client">Receives the outcome.</param>
    /// <param name="until">The deadline, in milliseconds on the node's clock.</param>
    /// <exception cref="CrdtRefusedException">The CRDT was already deleted.</exception>
    public void Delete(CrdtLevel level, IActorRef client, long until)
    {
        _ = Living;
        Make(DeletableObject.Delete, level, client, until);
    }

    private IDelivery Living => _state.IsDeleted ? throw CrdtRefusedException.Deleted(Name) : _state.Object;

    private void Make(Func<byte[]> prepare, CrdtLevel level, IActorRef client, long until)
    {
        switch (Broadcast.Broadcast(prepare, out var dot))
        {
            case BroadcastRefusal.NotAMember:
                client.Tell(new CrdtOutcome(OutcomeKind.Failed, OperationProtocol.NotAReplica));
                break;
            case BroadcastRefusal.LogFull:
                client.Tell(new CrdtOutcome(
                    OutcomeKind.Failed, $"{_all.Options.MaxUnstable} operations have not reached all replicas; start or replace the missing replica"));
                break;
            default:
                _waiters.Add(dot, new Waiter(level, client, until));
                break;
        }
    }

    /// <summary>Records that all writes up to the given commit are durable.</summary>
    public void Durable(long commit)
    {
        DurableCommit = commit;
        Broadcast.Durable(commit);
    }

    /// <summary>Replies to the clients whose operations are confirmed or have timed out.</summary>
    /// <param name="now">Milliseconds of the node's clock.</param>
    public void Settle(long now)
    {
        if (_waiters.Count == 0)
            return;
        foreach (var (dot, waiter) in _waiters.ToArray())
        {
            var (held, wanted) = Confirmed(dot, waiter.Level);
            if (waiter.IsDurable && held >= wanted)
                waiter.Client.Tell(CrdtOutcome.Done);
            else if (now >= waiter.Until)
                waiter.Client.Tell(new CrdtOutcome(OutcomeKind.Unknown, $"{Name} was changed at this node; {held} of {wanted} replicas have confirmed that in time"));
            else
                continue;
            _waiters.Remove(dot);
        }
    }

    /// <summary>Returns the first of the given members that has not confirmed all the operations, or null.</summary>
    public ReplicaId? FindLacking(VectorClock operations, IEnumerable<ReplicaId> members)
    {
        foreach (var member in members)
        {
            if (Broadcast.View.Members.Contains(member) && !Broadcast.DeliveredAt(member).Descends(operations))
                return member;
        }

        return null;
    }

    /// <summary>
    /// Counts an operation's received and required confirmations. In a joint configuration, uses the set with the larger shortfall.
    /// </summary>
    private (int Held, int Wanted) Confirmed(Dot dot, CrdtLevel level) => level switch
    {
        CrdtLevel.Local => (Broadcast.HeldBy(dot), 1),
        CrdtLevel.Majority => Broadcast.View.Sets
            .Select(set => (Held: set.Count(member => Broadcast.DeliveredAt(member).Contains(dot)), Wanted: (set.Count / 2) + 1))
            .MinBy(set => set.Held - set.Wanted),
        _ => (Broadcast.HeldBy(dot), Broadcast.View.Members.Count),
    };

    /// <summary>Notifies watchers of newly delivered operations. Returns the replicas that issued them.</summary>
    public IReadOnlyList<ReplicaId> ShowNews()
    {
        if (_shown == Broadcast.Delivered)
            return [];
        List<ReplicaId> by = [];
        foreach (ref readonly var entry in Broadcast.Delivered.Entries)
        {
            if (entry.Counter > _shown[entry.Origin])
                by.Add(entry.Origin.Replica);
        }

        _shown = Broadcast.Delivered;
        if (IsDeleted)
            EndFollowers();
        else if (_followers.Count > 0)
            Tell(_followers, [.. by.Select(_all.NameOf).Order(StringComparer.Ordinal)]);
        return by;
    }

    /// <summary>Subscribes a watcher to the current value and each change, until the CRDT is deleted.</summary>
    public void Follow(ChannelWriter<CrdtView> views)
    {
        if (IsDeleted)
        {
            views.TryComplete();
            return;
        }

        _followers.Add(views);
        Tell([views], []);
    }

    /// <summary>Subscribes the watchers that have already received the empty value.</summary>
    public void Adopt(IEnumerable<ChannelWriter<CrdtView>> watchers) => _followers.AddRange(watchers);

    public void Unfollow(ChannelWriter<CrdtView> views) => _followers.Remove(views);

    /// <summary>Fails every watch, because no further update will arrive on this node.</summary>
    public void EndWatches()
    {
        foreach (var views in _followers)
            views.TryComplete(new CrdtUnansweredException(OperationProtocol.NotAReplica));
    }

    /// <inheritdoc/>
    public void Send(ReplicaId to, BroadcastMessage message) => _all.Send(to, new OperationFrame.Item(_type.Name, Name.Name, message));

    /// <inheritdoc/>
    public void Acknowledge(Dot dot)
    {
        if (_waiters.TryGetValue(dot, out var waiter))
            waiter.IsDurable = true;
    }

    /// <inheritdoc/>
    public long Append(Operation operation)
    {
        _all.Commit(this, ++_commit, _all.Store.Append(Name.ToString(), _place++, operation));
        return _commit;
    }

    /// <inheritdoc/>
    public long Replace(BroadcastCheckpoint checkpoint, ImmutableArray<Operation> log)
    {
        _all.Commit(this, ++_commit, _all.Store.Replace(Name.ToString(), _place, checkpoint, log));
        _place += log.Length;
        return _commit;
    }

    private void Tell(IEnumerable<ChannelWriter<CrdtView>> followers, IReadOnlyList<string> by)
    {
        foreach (var follower in followers)
            follower.TryWrite(new CrdtView(Name, Value, by));
    }

    private void EndFollowers()
    {
        foreach (var follower in _followers)
            follower.TryComplete();
        _followers.Clear();
    }

    private void RequireSize()
    {
        if (_unsized < SizedEvery)
            return;
        var bytes = _state.Encode().Length;
        if (bytes > _all.MaxState)
        {
            throw new CrdtRefusedException(
                CrdtRefusal.TooLarge, $"the {_type.Name} has a state of {bytes} bytes, the limit is {_all.MaxState} (actordist.crdts.max-state)");
        }

        _unsized = 0;
    }

    private sealed class Waiter(CrdtLevel level, IActorRef client, long until)
    {
        public CrdtLevel Level => level;

        public IActorRef Client => client;

        public long Until => until;

        public bool IsDurable { get; set; }
    }
}
