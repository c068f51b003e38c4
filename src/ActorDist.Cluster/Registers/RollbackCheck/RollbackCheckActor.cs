using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Registers.RollbackCheck.ReturnProtocol;

namespace ActorDist.Cluster.Registers.RollbackCheck;

/// <summary>
/// Enables this node's replica once its peers confirm that the disk has not been rolled back (<see cref="DiskReturn"/>), and stops the node
/// if it has. Also tracks the write positions of the other disks.
/// </summary>
internal sealed class RollbackCheckActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-returning";

    private const int SaveEvery = 10;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Parts _parts;
    private readonly DiskMemoryFile _file;
    private readonly DiskMemory _memory;
    private readonly DiskReturn _return;
    private readonly DiskMark _began;
    private readonly ReachableNodes _reachable;
    private ulong _told;
    private long _saved;
    private int _ticks;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public RollbackCheckActor(Parts parts)
    {
        _parts = parts;
        _file = new DiskMemoryFile(parts.Directory);
        _memory = _file.Load();
        _saved = _memory.Version;
        _return = new DiskReturn(parts.Self.Id);
        _began = Mark;
        _reachable = new ReachableNodes(_cluster, parts.Nodes);
        Receive<Tick>(_ => Look());
        Receive<Told>(told => _memory.Hear(told.Disk, told.Mark));
        Receive<Compare>(compare => Sender.Tell(
            new Compared(parts.Self.Id, parts.Self.Name, _memory.Find(compare.Disk) is { } known ? compare.Mark.Lacks(known) : null, _memory.Disks)));
        Receive<Compared>(Hear);
    }

    /// <summary>The actor's dependencies.</summary>
    /// <param name="Engine">The node's engine.</param>
    /// <param name="Storage">Provides the synced write position.</param>
    /// <param name="Directory">The data directory.</param>
    /// <param name="Self">This node's name and replica ID.</param>
    /// <param name="Incarnation">The node's start count.</param>
    /// <param name="Start">A random ID for this run.</param>
    /// <param name="AcceptsLoss">Whether to skip the rollback check.</param>
    /// <param name="Nodes">Provides the peers' versions.</param>
    /// <param name="OnFatal">Stops the node.</param>
    public sealed record Parts(
        ReplicaEngine Engine,
        INodeStorage Storage,
        string Directory,
        Core.Consensus.Member Self,
        long Incarnation,
        ulong Start,
        bool AcceptsLoss,
        NodeDirectory Nodes,
        Action<Exception> OnFatal);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private DiskMark Mark => new(_parts.Incarnation, _parts.Start, _parts.Storage.Synced);

    /// <summary>The actor's props.</summary>
    public static Props Props(Parts parts) => Akka.Actor.Props.Create(() => new RollbackCheckActor(parts));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero, Interval);

    /// <inheritdoc />
    protected override void PostStop() => Save();

    private void Look()
    {
        if (_parts.Engine.Replica is not { } replica)
            return;
        if (!replica.IsTrusted)
            Return(replica.Configuration);
        else if (_parts.Storage.Synced != _told)
            Tell();
        if (++_ticks % SaveEvery != 0)
            return;

        Save();
        if (replica.IsTrusted)
            AskAboutUnreachableReplicas(replica.Configuration);
    }

    /// <summary>
    /// Behind a broken link, a replica keeps writing with the others. This node must learn its position from their answers, or it would
    /// later confirm an old copy of that disk.
    /// </summary>
    private void AskAboutUnreachableReplicas(Configuration configuration)
    {
        var serving = _reachable.Serving();
        if (configuration.Members.All(replica => serving.ContainsKey(replica.Id)))
            return;

        foreach (var peer in serving.Where(each => each.Key != _parts.Self.Id && each.Value.RegisterFormat > 0))
            ActorAt(Address.Parse(peer.Value.Address)).Tell(new Compare(_parts.Self.Id, Mark));
    }

    private void Return(Configuration configuration)
    {
        if (_parts.AcceptsLoss || _return.IsTrusted(configuration))
        {
            _ = _parts.Engine.CallAsync((engine, _) => engine.Replica!.Trust());
            return;
        }

        foreach (var peer in Peers())
            peer.Tell(new Compare(_parts.Self.Id, _began));
        // The first release does not support this check, so count its nodes as confirming during a rolling upgrade.
        foreach (var (disk, node) in ReplicaNodes.ByDisk(_parts.Nodes.Nodes).Where(node => node.Value.RegisterFormat == 0 && node.Key != _parts.Self.Id))
            _return.Hear(disk, node.Name, lacks: null);
    }

    private void Hear(Compared compared)
    {
        foreach (var (disk, mark) in compared.Others)
            _memory.Recall(disk, mark);
        if (_parts.AcceptsLoss || _parts.Engine.Replica is { IsTrusted: true })
            return;
        _return.Hear(compared.Disk, compared.Name, compared.Lacks);
        if (_return.Lacks is not { } lacks)
            return;
        Timers.CancelAll();
        _parts.OnFatal(new DataDirectoryException(
            $"The data directory {_parts.Directory} is an older copy: {lacks}. It lacks acknowledged writes that the other replicas have, "
            + $"so {DiskAdvice.StartEmpty}."));
    }

    private void Tell()
    {
        var mark = Mark;
        _told = mark.Synced;
        foreach (var peer in Peers())
            peer.Tell(new Told(_parts.Self.Id, mark));
    }

    private IEnumerable<ActorSelection> Peers() => _cluster.State.Members
        .Where(member => !member.Address.Equals(_cluster.SelfAddress) && _cluster.IsParticipant(member, _parts.Nodes))
        .Select(member => member.Address)
        .Union(_parts.Nodes.Contacts.Select(contact => Address.Parse(contact.Node.Address)))
        .Select(ActorAt);

    private static ActorSelection ActorAt(Address node) => Context.ActorSelection(new RootActorPath(node) / "user" / Name);

    private void Save()
    {
        if (_memory.Version == _saved)
            return;
        try
        {
            _file.Save(_memory);
            _saved = _memory.Version;
        }
        catch (IOException e)
        {
            // Log only at debug level: the other nodes store the same positions, and a full disk is reported elsewhere.
            _log.Debug("Could not save the synced positions of the other nodes: {Error}", e.Message);
        }
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
