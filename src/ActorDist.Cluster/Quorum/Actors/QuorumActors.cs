using ActorDist.Cluster.Events;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Coordinating;
using ActorDist.Core.Quorum.Placing;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>The addresses of this node's quorum actors and the last ring that they were sent. Any thread may use it.</summary>
internal sealed class QuorumActors(QuorumNodeOptions options, QuorumStore store, NodeEventLog log) : IDisposable
{
    public const string NoRing = "the replica set has not been bootstrapped yet";

    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stopped = new();
    private volatile RingChanged? _ring;

    public QuorumNodeOptions Options => options;

    public Member Self => options.Node;

    public QuorumEvents Events => field ??= new QuorumEvents(log, this);

    public IActorRef Coordinator { get; private set; } = ActorRefs.Nobody;

    public IActorRef Replica { get; private set; } = ActorRefs.Nobody;

    public ReplicaBacklog Backlog { get; } = new();

    public Placement Placement => _ring?.Placement ?? Placement.None;

    /// <summary>During a replica change, this is the old ring.</summary>
    public ReplicaRing Ring => Placement.Old;

    public string? WaitingFor => _ring is null ? NoRing : null;

    public string? DiskShortage => store.Shortage;

    public bool IsStopped => _stopped.IsCancellationRequested;

    /// <summary>The outcome of a request whose coordinator stopped or restarted.</summary>
    public static QuorumOutcome Interrupted(QuorumOperation operation)
    {
        const string Reason = "this node is shutting down or restarting its coordinator";
        if (operation.IsWrite())
            return new QuorumOutcome(OutcomeKind.Unknown, $"{Reason}; the write may be on some replicas");

        return new QuorumOutcome(OutcomeKind.Failed, Reason);
    }

    public bool IsReachable(ReplicaId replica) => _ring?.Unreachable.Contains(replica) != true;

    public void Started(IActorRef coordinator, IActorRef replica)
    {
        Coordinator = coordinator;
        Replica = replica;
        _started.TrySetResult();
    }

    public void Stopped() => _stopped.Cancel();

    /// <summary>The token source has no timer or handle to release, and late callers still read its token.</summary>
    public void Dispose() => Stopped();

    /// <summary>
    /// Sends the ring to the replica first, so that it has it before the coordinator's requests, and to both before clients see it.
    /// </summary>
    public void Publish(RingChanged ring)
    {
        Replica.Tell(ring);
        Coordinator.Tell(ring);
        _ring = ring;
    }

    /// <summary>Passes the messages in frames from other nodes to the actor that handles them.</summary>
    /// <exception cref="FormatException">A frame is malformed.</exception>
    public void Deliver(IEnumerable<Schema.Frame> frames)
    {
        List<QuorumEnvelope> replies = [];
        List<QuorumEnvelope> others = [];
        var bytes = 0L;
        foreach (var frame in frames)
        {
            bytes += frame.CalculateSize();
            log.CatchUp(frame.Lamport);
            foreach (var envelope in QuorumCodec.Envelopes(frame))
            {
                Events.Received(envelope, frame.Lamport);
                if (QuorumCoordinator.Handles(envelope.Message))
                    replies.Add(envelope);
                else
                    others.Add(envelope);
            }
        }

        // Drop the messages if the replica's backlog is full. This is safe, because peers treat them as lost in the network.
        if (others.Count > 0 && !Backlog.IsFull)
        {
            Backlog.Add(others.Count, bytes);
            Replica.Tell(new PeerMessages(others), ActorRefs.NoSender);
        }

        if (replies.Count > 0)
            Coordinator.Tell(new ReplicaReplies(replies), ActorRefs.NoSender);
    }

    /// <summary>Asks the actor that handles a message. The protocol has its own deadlines, so this has none.</summary>
    /// <exception cref="OperationCanceledException">The actors have stopped.</exception>
    public async Task<T> AskAsync<T>(Local message)
    {
        await _started.Task.WaitAsync(_stopped.Token).ConfigureAwait(false);
        var actor = message is Maintenance ? Replica : Coordinator;
        return await actor.Ask<T>(message, Timeout.InfiniteTimeSpan, _stopped.Token).ConfigureAwait(false);
    }

    /// <inheritdoc cref="AskAsync"/>
    public Task<ReplicaStatus> StatusAsync() => AskAsync<ReplicaStatus>(new GetReplicaStatus());
}
