using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// Owns this node's operation-based CRDTs. Each has a causal broadcast over the registers' replica set, which changes only by consensus.
/// </summary>
internal sealed class OperationActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "crdt-operations";

    /// <summary>Clients cannot create objects beyond this number. Objects that other replicas have accepted are always stored.</summary>
    private const int MaxObjects = 1024;

    /// <summary>The number of tombstones per clock exchange. They rotate, so that traffic does not grow with the total.</summary>
    private const int TombstonesPerRound = 2048;

    /// <summary>The interval for checking the replica set. Every fifth tick also sends this replica's clocks to its peers.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private const int TellEvery = 5;

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<CrdtName, OperationCrdtReplica> _objects = [];
    private readonly HashSet<OperationCrdtReplica> _live = [];
    private readonly WaitingWatches _waiting = new();
    private readonly Parts _parts;
    private readonly ReplicaPeers _peers;
    private readonly ReachableNodes _reachable;
    private readonly Dictionary<OperationCrdtReplica, VectorClock> _owed = [];
    private readonly OperationCrdtReplicas _shared;
    private readonly OperationEvents _events;
    private BroadcastView _view = BroadcastView.None;
    private (long Epoch, long Round) _handingOver;
    private int _ticks;

    public OperationActor(Parts parts)
    {
        _parts = parts;
        _events = new OperationEvents(parts.Events, NameOf);
        _peers = new ReplicaPeers(Context.System, parts.Directory, Name);
        _reachable = new ReachableNodes(Akka.Cluster.Cluster.Get(Context.System), parts.Directory);
        var self = Self;
        _shared = new OperationCrdtReplicas(
            new Origin(parts.Disk, 1),
            parts.Settings,
            new OperationStore(parts.Storage),
            NameOf,
            (crdt, commit, failure) => self.Tell(new Committed(crdt, commit, failure)));
        Receive<object>(order => order is Create or Change or Delete && IsOutside(), _ => Sender.Tell(new CrdtOutcome(OutcomeKind.Failed, NotAReplica)));
        Receive<Show>(_ => IsOutside() || HasNoReplicaSet, _ => Sender.Tell(new Status.Failure(new CrdtUnansweredException(NotAReplica))));
        Receive<Create>(create => Answer(() =>
        {
            if (GetForClient(create.Name).IsDeleted)
                throw CrdtRefusedException.Deleted(create.Name);
            Sender.Tell(CrdtOutcome.Done);
        }));
        Receive<Change>(change => Answer(() => Make(change.Name, change.What.Act, change.Level, crdt => crdt.Change(change.What, change.Level, Sender, Until))));
        Receive<Delete>(delete => Answer(() => Make(delete.Name, "delete", delete.Level, crdt => crdt.Delete(delete.Level, Sender, Until))));
        Receive<Show>(show => Answer(() => Sender.Tell(
            _objects.TryGetValue(show.Name, out var crdt)
                ? new Shown(crdt.Value, crdt.Raw(), crdt.Broadcast.Delivered)
                : throw new CrdtRefusedException(CrdtRefusal.NotFound, $"there is no {show.Name}"))));
        Receive<Follow>(OnFollow);
        Receive<Unfollow>(OnUnfollow);
        Receive<HandOver>(order => Sender.Tell(OnHandOver(order)));
        Receive<OperationFrame>(frame => frame.Items.IsEmpty, question => Sender.Tell(Unconfirmed(question.From)));
        Receive<OperationFrame>(Take);
        Receive<FindMissing>(find => Sender.Tell(new MissingOperations(Lacked(find.Has), !IsOutside())));
        Receive<Committed>(OnCommitted);
        Receive<Tick>(_ => OnTick());
    }

    /// <summary>The actor's dependencies.</summary>
    public sealed record Parts(
        ReplicaId Disk,
        INodeStorage Storage,
        ReplicaEngine Registers,
        NodeDirectory Directory,
        CrdtCatalogue Catalogue,
        NodeEventLog Events,
        CrdtSettings Settings,
        TimeProvider Time);

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(Parts parts) => Akka.Actor.Props.Create(() => new OperationActor(parts));

    protected override void PreStart()
    {
        foreach (var stored in _shared.Store.Load())
        {
            if (NameOf(stored.Object) is { } name)
                Add(new OperationCrdtReplica(name, _shared, stored.Checkpoint, stored.Operations, stored.Next));
        }

        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);
    }

    /// <summary>Fails the watches, so that their clients continue on another node.</summary>
    protected override void PostStop()
    {
        _waiting.EndAll();
        foreach (var crdt in _objects.Values)
            crdt.EndWatches();
    }

    /// <summary>A new node has received no operations, so it cannot tell whether an object exists.</summary>
    private bool HasNoReplicaSet => _parts.Registers.Replica?.Configuration is not { Epoch: > 0 };

    private long Now => _parts.Time.GetTimestamp() / (_parts.Time.TimestampFrequency / 1000);

    /// <summary>The deadline for a request that starts now.</summary>
    private long Until => Now + (long)_parts.Settings.Timeout.TotalMilliseconds;

    private void Make(CrdtName name, string act, CrdtLevel level, Action<OperationCrdtReplica> make)
    {
        var crdt = GetForClient(name);
        make(crdt);
        _parts.Events.RecordChange(name, act, level);
        _events.Note(name, "apply");
        Done(crdt);
    }

    private void Take(OperationFrame frame)
    {
        _events.Received(frame);
        foreach (var item in frame.Items)
        {
            try
            {
                var crdt = Get(new CrdtName(CrdtTypes.Named(item.Type), CrdtName.Checked(item.Name)));
                crdt.Broadcast.Receive(frame.From, item.Message);
                // Acknowledge as soon as the operations are durable, because the sender may be waiting for a majority.
                if (item.Message is BroadcastMessage.Operations)
                    crdt.Broadcast.Tell(frame.From);
                Done(crdt);
            }
            catch (Exception e) when (e is FormatException or CrdtRefusedException)
            {
                _log.Warning("Rejected a message from {Node} about {Type}/{Name}: {Reason}", NameOf(frame.From), item.Type, item.Name, e.Message);
            }
        }

        Flush();
    }

    /// <summary>
    /// Reports whether all reachable replicas have the operations that this one had when the round began. Leaving replicas take part too.
    /// </summary>
    private StoreReport OnHandOver(HandOver order)
    {
        if (_view.Epoch != order.Epoch)
            return new StoreReport(_view.Epoch, Round: 0, Owed: null);
        if (order.Round > 0 && _handingOver != (order.Epoch, order.Round))
        {
            _handingOver = (order.Epoch, order.Round);
            _owed.Clear();
            foreach (var crdt in _objects.Values.Where(crdt => crdt.Broadcast.IsMember))
                _owed.Add(crdt, crdt.Broadcast.Delivered);
        }

        var replicas = _reachable.ByDisk().Keys;
        foreach (var (crdt, operations) in _owed.ToArray())
        {
            if (crdt.FindLacking(operations, replicas) is { } replica)
                return new StoreReport(_view.Epoch, order.Round, $"brings {crdt.Name} to {NameOf(replica)}");
            _owed.Remove(crdt);
        }

        return new StoreReport(_view.Epoch, order.Round, Owed: null);
    }

    /// <summary>Returns the clocks of the CRDTs on which the given node may be behind.</summary>
    private OperationFrame Unconfirmed(ReplicaId by) => new(
        _parts.Disk,
        [
            .. _objects.Values.Where(crdt => crdt.Broadcast.IsMember && !crdt.Broadcast.DeliveredAt(by).Descends(crdt.Broadcast.Delivered))
                .Take(OperationFrame.MaxClocks)
                .Select(crdt => new OperationFrame.Item(crdt.Name.Type.Name, crdt.Name.Name, new BroadcastMessage.Have(_view.Epoch, crdt.Broadcast.Delivered))),
        ]);

    private string? Lacked(OperationFrame has) => has.Items
        .Where(item => item.Message is BroadcastMessage.Have have
            && !(_objects.GetValueOrDefault(new CrdtName(CrdtTypes.Named(item.Type), item.Name))?.Broadcast.Delivered ?? default).Descends(have.Delivered))
        .Select(item => $"{item.Type}/{item.Name}")
        .FirstOrDefault();

    private void OnCommitted(Committed committed)
    {
        if (committed.Failure is { } failure)
        {
            _log.Error(failure, "Stopping operation-based CRDTs on this node: {Object} could not be stored", committed.Object.Name);
            Context.Stop(Self);
            return;
        }

        _events.Note(committed.Object.Name, TraceRecorder.Fsync);
        committed.Object.Durable(committed.Commit);
        Done(committed.Object);
        Flush();
    }

    private void FollowReplicas()
    {
        var configuration = _parts.Registers.Trusted?.Configuration;
        if (configuration is { Epoch: > 0 } && configuration.Epoch > _view.Epoch)
        {
            _view = BroadcastView.Of(configuration);
            foreach (var crdt in _objects.Values)
            {
                crdt.Broadcast.Change(_view);
                if (!crdt.Broadcast.IsMember)
                    crdt.EndWatches();
            }

            if (!_view.Members.Contains(_parts.Disk))
                _waiting.EndAll();
        }
    }

    /// <summary>Whether this node is outside the replica set. Such a node receives no operations, so it must not serve values.</summary>
    private bool IsOutside()
    {
        // Refresh the replica set now, because a request can arrive before the next tick does so.
        FollowReplicas();
        // After a restart, the stored replica set decides until the peers have confirmed this disk.
        var view = _view.Epoch == 0 && _parts.Registers.Replica?.Configuration is { Epoch: > 0 } stored ? BroadcastView.Of(stored) : _view;
        return view.Epoch > 0 && !view.Members.Contains(_parts.Disk);
    }

    private void OnTick()
    {
        FollowReplicas();
        _shared.Commit();
        _parts.Catalogue.OperationTombstones = _objects.Count - _live.Count;
        var tells = ++_ticks % TellEvery == 0;
        var (turn, turns) = (_ticks / TellEvery, 1 + (_objects.Count / TombstonesPerRound));
        foreach (var crdt in _objects.Values)
        {
            if (tells && (!crdt.IsDeleted || turn++ % turns == 0))
                crdt.Broadcast.Tick();
            crdt.Settle(Now);
        }

        Flush();
    }

    /// <summary>Answers waiting clients and notifies watchers. Call it after any event that affects a CRDT.</summary>
    private void Done(OperationCrdtReplica crdt)
    {
        crdt.Settle(Now);
        if (crdt.IsDeleted)
        {
            _live.Remove(crdt);
            _parts.Catalogue.RemoveOperation(crdt.Name);
            crdt.Broadcast.DropStableLog();
        }

        var others = crdt.ShowNews().Where(replica => replica != _parts.Disk).ToArray();
        if (others.Length > 0 && _parts.Events.TakesSample(EventKind.CrdtMerged))
            _parts.Events.Record(EventKind.CrdtMerged, crdt.Name.ToString(), from: string.Join(", ", others.Select(NameOf).Order(StringComparer.Ordinal)));
    }

    private void Answer(Action serve)
    {
        try
        {
            serve();
        }
        catch (CrdtRefusedException refused)
        {
            Sender.Tell(new Status.Failure(refused));
        }

        Flush();
    }

    private void Flush() => _shared.Flush(replica => _peers.TryGet(replica, out var peer) ? peer : null, _events);

    private void OnFollow(Follow follow)
    {
        if (IsOutside())
            follow.Views.TryComplete(new CrdtUnansweredException(NotAReplica));
        else if (_objects.TryGetValue(follow.Name, out var crdt))
            crdt.Follow(follow.Views);
        else
            _waiting.Add(follow.Name, follow.Views);
    }

    private void OnUnfollow(Unfollow unfollow)
    {
        _waiting.Remove(unfollow.Name, unfollow.Views);
        _objects.GetValueOrDefault(unfollow.Name)?.Unfollow(unfollow.Views);
    }

    private OperationCrdtReplica GetForClient(CrdtName name) => _live.Count < MaxObjects || _objects.ContainsKey(name)
        ? Get(name)
        : throw new CrdtRefusedException(
            CrdtRefusal.TooLarge,
            $"{name} was not created: there are {_live.Count} operation-based CRDTs (limit {MaxObjects}). "
                + "Delete one, or use a state-based type");

    private OperationCrdtReplica Get(CrdtName name)
    {
        if (_objects.TryGetValue(name, out var crdt))
            return crdt;
        if (name.Type is not OperationType)
            throw new CrdtRefusedException(CrdtRefusal.Malformed, $"{name} is not an operation-based CRDT");
        return Add(new OperationCrdtReplica(name, _shared, BroadcastCheckpoint.None, [], place: 0));
    }

    private OperationCrdtReplica Add(OperationCrdtReplica crdt)
    {
        _objects.Add(crdt.Name, crdt);
        if (!crdt.IsDeleted)
        {
            _live.Add(crdt);
            _parts.Catalogue.AddOperation(crdt.Name);
        }

        crdt.Broadcast.Change(_view);
        crdt.Adopt(_waiting.Take(crdt.Name));
        return crdt;
    }

    private static CrdtName? NameOf(string stored) =>
        stored.Split('/') is [var type, var name] && CrdtTypes.Find(type) is OperationType found ? new CrdtName(found, name) : null;

    private string NameOf(ReplicaId replica) =>
        ReplicaNodes.ByDisk(_parts.Directory.Nodes).TryGetValue(replica, out var node) ? node.Name : replica.ToString();

    private sealed record Committed(OperationCrdtReplica Object, long Commit, StorageFailedException? Failure) : INoSerializationVerificationNeeded;

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
