using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Coordinating;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>
/// Coordinates the requests that enter at this node: it asks a key's replicas and replies once r or w of them have answered. Each request
/// is a pure state machine, <see cref="PutRequest"/> or <see cref="GetRequest"/>. This actor gives them messages and time, and sends their
/// outputs.
/// </summary>
internal sealed class CoordinatorActor : ReceiveActor, IWithTimers
{
    private readonly QuorumActors _node;
    private readonly Memory _memory;
    private readonly QuorumOutbox _outbox = new();
    private readonly HashSet<Client> _clients = [];
    private readonly WakeTimer _timer = new();
    private QuorumCoordinator _protocol = null!;
    private bool _isFlushQueued;
    private long _unsentBytes;

    public CoordinatorActor(QuorumActors node, Memory memory)
    {
        _node = node;
        _memory = memory;
        if (memory.Ring is { } ring)
            Coordinating(ring);
        else
            WaitingForRing();
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private Moment Now => _node.Options.Clock.Moment;

    /// <summary>Also runs before a restart, so no client waits for a forgotten request.</summary>
    protected override void PostStop()
    {
        foreach (var client in _clients)
            client.ReplyTo.Tell(new Completed(QuorumActors.Interrupted(client.Operation)));
    }

    private void WaitingForRing()
    {
        Receive<RingChanged>(ring => Become(() => Coordinating(ring)));
        Receive<Execute>(_ => Reject(QuorumActors.NoRing));
        Receive<GetCoordinatorStatus>(_ => Sender.Tell(new CoordinatorStatus(Requests: 0, Repairs: 0, FollowedEpoch: 0)));
    }

    private void Coordinating(RingChanged ring)
    {
        _protocol = new QuorumCoordinator(_node.Options.ReplicaOptions(ring.Cluster), _outbox, () => ++_memory.LastRequest);
        Follow(ring);
        Receive<Execute>(Begin);
        Receive<ReplicaReplies>(replies =>
        {
            var now = Now;
            foreach (var reply in replies.Envelopes)
                _protocol.Receive(now, reply);
            FlushSoon();
        });
        Receive<Wake>(_ =>
        {
            _timer.Fired();
            _protocol.Tick(Now);
            FlushSoon();
        });
        Receive<Flush>(_ => SendOutputs());
        Receive<RingChanged>(Follow);
        Receive<GetCoordinatorStatus>(_ =>
            Sender.Tell(new CoordinatorStatus(_protocol.Requests, _protocol.Repairs, _protocol.FollowedEpoch)));
    }

    private void Follow(RingChanged ring)
    {
        _memory.Ring = ring;
        _protocol.Placement = ring.Placement;
        _protocol.Unreachable = ring.Unreachable;
    }

    private void Begin(Execute execute)
    {
        if (execute.Request.Operation.IsWrite() && _node.DiskShortage is { } shortage)
        {
            Reject(shortage);
            return;
        }

        if (_node.Backlog.IsFull)
        {
            Reject(ReplicaBacklog.Rejection);
            return;
        }

        _unsentBytes += execute.Request.Value.Length;
        var client = new Client(Sender, execute.Request.Operation);
        _clients.Add(client);
        _protocol.Submit(Now, execute.Request with { Tag = client });
        FlushSoon();
    }

    private void Reject(string reason) => Sender.Tell(new Completed(new QuorumOutcome(OutcomeKind.Failed, reason)));

    /// <summary>
    /// Queues a flush behind the messages that are already in the mailbox, so that their requests share frames and an fsync.
    /// </summary>
    private void FlushSoon()
    {
        if (!_isFlushQueued)
            Self.Tell(new Flush());
        _isFlushQueued = true;
    }

    private void SendOutputs()
    {
        _isFlushQueued = false;
        if (_outbox.Messages.Count > 0)
        {
            _node.Backlog.Add(_outbox.Messages.Count, _unsentBytes);
            _node.Replica.Tell(new AskReplicas([.. _outbox.Messages]));
        }

        _unsentBytes = 0;
        foreach (var (request, outcome) in _outbox.Completions)
        {
            var client = (Client)request.Tag!;
            _clients.Remove(client);
            client.ReplyTo.Tell(new Completed(outcome));
        }

        _node.Events.Record(_outbox.Notices);
        _outbox.Clear();
        _timer.Set(Timers, Self, _protocol.NextWake, _protocol.Now);
    }

    /// <summary>
    /// State that survives an actor restart. A replica would treat a reused request number as a resend, and acknowledge a write that it
    /// never stored.
    /// </summary>
    public sealed class Memory(long incarnation)
    {
        public long LastRequest { get; set; } = incarnation << 40;

        public RingChanged? Ring { get; set; }
    }

    private sealed class Client(IActorRef replyTo, QuorumOperation operation)
    {
        public IActorRef ReplyTo => replyTo;

        public QuorumOperation Operation => operation;
    }
}
