using System.Collections.Immutable;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Broadcast;

/// <summary>
/// Delivers each member's operations to a CRDT exactly once and in causal order, over a network that may lose, duplicate and reorder
/// messages. Dots deduplicate operations and vector clocks order them (Birman, Schiper and Stephenson 1991). An operation that all members
/// have is causally stable (Baquero, Almeida and Shoker, "Making Operation-based CRDTs Operation-based", 2014, section 5) and is removed
/// from the log. A new or returning member that needs it installs a snapshot and reapplies any operations that the snapshot lacks.
/// </summary>
/// <remarks>
/// Messages are held until the operations they mention are durable. Otherwise a crash could lose an operation that other members have, and
/// its dot would be reused. The class is deterministic: <see cref="Tick"/> drives its timers.
/// </remarks>
internal sealed class CausalBroadcast
{
    private readonly BroadcastOptions _options;
    private readonly IDelivery _type;
    private readonly IBroadcastStore _store;
    private readonly IBroadcastPort _port;
    private readonly HeldOutputs<Action> _held = new();
    private readonly Dictionary<Dot, Operation> _pending = [];
    private readonly Dictionary<ReplicaId, VectorClock> _acknowledged = [];
    private readonly HashSet<ReplicaId> _asked = [];
    private List<Operation> _log = [];
    private VectorClock _floor;
    private long _commit;

    /// <summary>Recovers from the stored checkpoint and log.</summary>
    /// <param name="origin">This replica's origin. It must stay the same for the lifetime of the log.</param>
    /// <param name="options">The limits.</param>
    /// <param name="type">The CRDT that receives operations. It must be empty.</param>
    /// <param name="store">Stores new log entries.</param>
    /// <param name="port">Receives outgoing messages and acknowledgements.</param>
    /// <param name="checkpoint">The last stored checkpoint.</param>
    /// <param name="log">The stored log, in order.</param>
    /// <exception cref="FormatException">The checkpoint or the log is damaged.</exception>
    public CausalBroadcast(
        Origin origin,
        BroadcastOptions options,
        IDelivery type,
        IBroadcastStore store,
        IBroadcastPort port,
        BroadcastCheckpoint checkpoint,
        IEnumerable<Operation> log)
    {
        ArgumentNullException.ThrowIfNull(checkpoint);
        ArgumentNullException.ThrowIfNull(log);
        ArgumentNullException.ThrowIfNull(store);
        (Origin, _options, _type, _store, _port) = (origin, options, type, store, port);
        _commit = store.DurableCommit;
        if (checkpoint.State is { } state)
            type.Install(state.Span);
        (Delivered, _floor) = (checkpoint.Delivered, checkpoint.Floor);
        foreach (var operation in log)
        {
            _log.Add(operation);
            if (Delivered.Contains(operation.Dot))
                continue;
            if (!IsNext(operation))
                throw new FormatException($"log: operation {operation.Dot} comes before one that it depends on");
            Apply(operation);
        }
    }

    /// <summary>The origin of the operations that this replica creates.</summary>
    public Origin Origin { get; }

    /// <summary>The operations delivered to the CRDT so far.</summary>
    public VectorClock Delivered { get; private set; }

    /// <summary>The configuration in force.</summary>
    public BroadcastView View { get; private set; } = BroadcastView.None;

    /// <summary>Number of operations in the log, including stable ones that have not been compacted yet.</summary>
    public int LogLength => _log.Count;

    /// <summary>Number of operations waiting for a causal dependency.</summary>
    public int Pending => _pending.Count;

    /// <summary>Whether this replica is a member.</summary>
    public bool IsMember => View.Members.Contains(Origin.Replica);

    /// <summary>The operations that every member is known to have.</summary>
    public VectorClock Stable
    {
        get
        {
            var stable = Delivered;
            foreach (var member in View.Members)
            {
                if (member != Origin.Replica)
                    stable = Meet(stable, _acknowledged.GetValueOrDefault(member));
            }

            return stable;
        }
    }

    /// <summary>
    /// Whether every other member has reported its operations in this configuration, and this replica has stored them all durably.
    /// </summary>
    public bool IsCaughtUp => IsMember && _commit <= _store.DurableCommit && View.Members.All(member =>
        member == Origin.Replica || _acknowledged.TryGetValue(member, out var theirs) && Delivered.Descends(theirs));

    /// <summary>Broadcasts a new operation. It is delivered locally at once and acknowledged when durable.</summary>
    /// <param name="prepare">Builds the payload from the current state. Not called if the operation is rejected.</param>
    /// <param name="dot">The operation's ID.</param>
    /// <returns>The reason for rejection, if any.</returns>
    /// <exception cref="ArgumentException">The payload exceeds the limit.</exception>
    public BroadcastRefusal Broadcast(Func<byte[]> prepare, out Dot dot)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        var last = Delivered[Origin];
        dot = new Dot(Origin, last + 1);
        if (!View.MayMake(Origin.Replica))
            return BroadcastRefusal.NotAMember;
        if (last - Stable[Origin] >= (ulong)_options.MaxUnstable)
            return BroadcastRefusal.LogFull;
        var payload = prepare();
        if (payload.Length > _options.MaxPayload)
            throw new ArgumentException($"an operation of {payload.Length} bytes, the limit is {_options.MaxPayload}", nameof(prepare));

        var operation = new Operation(dot, Delivered, payload);
        Keep(operation);
        var made = dot;
        Leave(() => _port.Acknowledge(made));
        var message = new BroadcastMessage.Operations([operation]);
        foreach (var member in View.Members)
            Send(member, message);
        Compact();
        return BroadcastRefusal.None;
    }

    /// <summary>Handles a message. It is ignored unless both the sender and this replica are members.</summary>
    /// <exception cref="FormatException">The message is malformed. Operations before the malformed one remain applied.</exception>
    public void Receive(ReplicaId from, BroadcastMessage message)
    {
        if (!IsMember || from == Origin.Replica || !View.Members.Contains(from))
            return;
        switch (message)
        {
            case BroadcastMessage.Operations operations:
                var before = Delivered;
                Take(operations.Items);
                // The batch was incomplete, so request the rest without waiting for the next tick.
                if (operations.Items.Length > 1 && Delivered != before && !Delivered.Descends(_acknowledged.GetValueOrDefault(from)))
                    Send(from, new BroadcastMessage.Want(Delivered));
                break;
            case BroadcastMessage.Have have:
                if (have.Epoch == View.Epoch)
                    _acknowledged[from] = _acknowledged.GetValueOrDefault(from).Merge(have.Delivered);
                if (!Delivered.Descends(have.Delivered) && _asked.Add(from))
                    Send(from, new BroadcastMessage.Want(Delivered));
                Compact();
                break;
            case BroadcastMessage.Want want:
                Answer(from, want.Delivered);
                break;
            case BroadcastMessage.Snapshot snapshot:
                Take(snapshot);
                break;
        }
    }

    /// <summary>Announces the delivered operations to all members and allows missing ones to be requested again.</summary>
    public void Tick()
    {
        _asked.Clear();
        if (!IsMember)
            return;
        var have = new BroadcastMessage.Have(View.Epoch, Delivered);
        foreach (var member in View.Members)
            Send(member, have);
    }

    /// <summary>Acknowledges the delivered operations to a member as soon as they are durable, without waiting for the next tick.</summary>
    public void Tell(ReplicaId member)
    {
        if (IsMember && View.Members.Contains(member))
            Send(member, new BroadcastMessage.Have(View.Epoch, Delivered));
    }

    /// <summary>How many members are known to have an operation, this one among them.</summary>
    public int HeldBy(Dot dot) => View.Members.Count(member => DeliveredAt(member).Contains(dot));

    /// <summary>The operations that a member is known to have.</summary>
    public VectorClock DeliveredAt(ReplicaId member) => member == Origin.Replica ? Delivered : _acknowledged.GetValueOrDefault(member);

    /// <summary>Reports that a commit is durable, which releases the output that waited for it.</summary>
    public void Durable(long commit) => _held.Release(commit, static leave => leave());

    /// <summary>Installs a new view. It is ignored unless its epoch is higher.</summary>
    /// <exception cref="ArgumentException">It has more members than <see cref="Configuration.MaxMembers"/>.</exception>
    public void Change(BroadcastView view)
    {
        ArgumentNullException.ThrowIfNull(view);
        if (view.Members.Count > Configuration.MaxMembers)
            throw new ArgumentException($"a view of {view.Members.Count} members, the limit is {Configuration.MaxMembers}", nameof(view));
        if (view.Epoch <= View.Epoch)
            return;
        View = view;
        // Acknowledgements from the old configuration may understate what a member holds now.
        _acknowledged.Clear();
        Tick();
        Compact();
    }

    /// <summary>Replaces the log by a checkpoint if every member has all of it. For a type that expects no more operations.</summary>
    public void DropStableLog() => Compact(Math.Max(_log.Count, 1));

    private static VectorClock Meet(VectorClock left, VectorClock right)
    {
        List<Dot> entries = [];
        foreach (ref readonly var entry in left.Entries)
        {
            var counter = Math.Min(entry.Counter, right[entry.Origin]);
            if (counter > 0)
                entries.Add(entry with { Counter = counter });
        }

        return VectorClock.Of([.. entries]);
    }

    private bool IsNext(Operation operation) =>
        Delivered[operation.Dot.Origin] + 1 == operation.Dot.Counter && Delivered.Descends(operation.Before);

    private void Apply(Operation operation)
    {
        _type.Deliver(operation.Dot, operation.Payload.Span);
        Delivered = Delivered.With(operation.Dot);
    }

    private void Keep(Operation operation)
    {
        Apply(operation);
        _log.Add(operation);
        _commit = _store.Append(operation);
    }

    private void Take(ImmutableArray<Operation> operations)
    {
        if (operations.Length > _options.MaxBatch)
            throw new FormatException($"broadcast: {operations.Length} operations in a message, the limit is {_options.MaxBatch}");
        foreach (var operation in operations)
        {
            if (Delivered.Contains(operation.Dot) || _pending.ContainsKey(operation.Dot))
                continue;
            Check(operation);
            if (IsNext(operation))
                Keep(operation);
            else if (_pending.Count < _options.MaxPending)
                _pending.Add(operation.Dot, operation);
        }

        DeliverPending();
        Compact();
    }

    private void Check(Operation operation)
    {
        if (operation.Payload.Length > _options.MaxPayload)
            throw new FormatException($"operation {operation.Dot}: {operation.Payload.Length} bytes, the limit is {_options.MaxPayload}");
        if (operation.Before[operation.Dot.Origin] + 1 != operation.Dot.Counter)
            throw new FormatException($"operation {operation.Dot}: its clock counts {operation.Before[operation.Dot.Origin]} earlier "
                + "operations from the same origin");
        if (operation.Dot.Origin == Origin)
            throw new FormatException(
                $"operation {operation.Dot}: it names this replica as its origin, but this replica did not create it");
        if (Delivered.Count >= VectorClockEncoding.MaxEntries && Delivered[operation.Dot.Origin] == 0)
            throw new FormatException(
                $"operation {operation.Dot}: its origin would exceed the limit of {VectorClockEncoding.MaxEntries} origins");
        _type.Check(operation.Payload.Span);
    }

    /// <summary>
    /// Delivers the pending operations whose dependencies have arrived. Each round checks one per origin, because only an origin's next
    /// operation can be deliverable.
    /// </summary>
    private void DeliverPending()
    {
        for (var progress = _pending.Count > 0; progress;)
        {
            progress = false;
            foreach (var origin in _pending.Keys.Select(dot => dot.Origin).Distinct().ToArray())
            {
                while (_pending.TryGetValue(new Dot(origin, Delivered[origin] + 1), out var next) && IsNext(next))
                {
                    _pending.Remove(next.Dot);
                    Keep(next);
                    progress = true;
                }
            }
        }

        if (_pending.Count == 0)
            return;
        foreach (var known in _pending.Keys.Where(Delivered.Contains).ToArray())
            _pending.Remove(known);
    }

    private void Answer(ReplicaId to, VectorClock theirs)
    {
        if (!theirs.Descends(_floor))
        {
            Send(to, new BroadcastMessage.Snapshot(Delivered, _type.Encode()));
            return;
        }

        var items = ImmutableArray.CreateBuilder<Operation>();
        var bytes = 0;
        foreach (var operation in _log)
        {
            if (theirs.Contains(operation.Dot))
                continue;
            items.Add(operation);
            bytes += operation.Payload.Length;
            if (items.Count == _options.MaxBatch || bytes >= _options.MaxBatchBytes)
                break;
        }

        if (items.Count > 0)
            Send(to, new BroadcastMessage.Operations(items.ToImmutable()));
    }

    /// <summary>Installs a peer's snapshot, then reapplies the logged operations that it lacks.</summary>
    private void Take(BroadcastMessage.Snapshot snapshot)
    {
        // Ignore a snapshot that has nothing new, or that lacks locally compacted operations and would lose them. In that case its sender
        // is behind and will request them.
        if (Delivered.Descends(snapshot.Delivered) || !snapshot.Delivered.Descends(_floor))
            return;
        BranchProbe.Reached(RareBranch.OperationSnapshotInstalled);
        _type.Install(snapshot.State.Span);
        (Delivered, _floor) = (snapshot.Delivered, snapshot.Delivered);
        _log = [.. _log.Where(operation => !snapshot.Delivered.Contains(operation.Dot))];
        foreach (var operation in _log)
            Apply(operation);
        Checkpoint();
        DeliverPending();
        Tick();
    }

    private void Compact() => Compact(_options.CompactEvery);

    private void Compact(int atLeast)
    {
        if (_log.Count < atLeast || !IsMember)
            return;
        var stable = Stable;
        var kept = _log.Where(operation => !stable.Contains(operation.Dot)).ToList();
        if (_log.Count - kept.Count < atLeast)
            return;
        _log = kept;
        _floor = _floor.Merge(stable);
        Checkpoint();
    }

    private void Checkpoint() => _commit = _store.Replace(new BroadcastCheckpoint(Delivered, _floor, _type.Encode()), [.. _log]);

    private void Send(ReplicaId to, BroadcastMessage message)
    {
        if (to != Origin.Replica)
            Leave(() => _port.Send(to, message));
    }

    private void Leave(Action leave)
    {
        if (_commit <= _store.DurableCommit)
            leave();
        else
            _held.Add(_commit, leave);
    }
}
