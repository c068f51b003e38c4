using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>
/// The coordinator role without a replica around it. It has no store, so messages to this node's own replica go into the outbox like any
/// other.
/// </summary>
internal sealed class QuorumCoordinator : ICoordinatorPort
{
    private readonly QuorumReplicaOptions _options;
    private readonly QuorumOutbox _outbox;
    private readonly Func<long> _nextNumber;
    private readonly Coordinator _requests;

    /// <param name="options">The node's identity and limits.</param>
    /// <param name="outbox">Receives the outputs of every call.</param>
    /// <param name="nextNumber">Returns a request number that this disk has never used.</param>
    public QuorumCoordinator(QuorumReplicaOptions options, QuorumOutbox outbox, Func<long> nextNumber)
    {
        _options = options;
        _outbox = outbox;
        _nextNumber = nextNumber;
        _requests = new Coordinator(this, options);
    }

    public Moment Now { get; private set; }

    public Placement Placement { get; set; } = Placement.None;

    public IReadOnlySet<ReplicaId> Unreachable { get; set; } = new HashSet<ReplicaId>();

    public int Requests => _requests.Count;

    public long Repairs => _requests.Repairs;

    /// <inheritdoc cref="QuorumReplica.FollowedEpoch"/>
    public long FollowedEpoch => Math.Min(Placement.Epoch, _requests.OldestEpoch ?? long.MaxValue);

    /// <inheritdoc cref="QuorumReplica.NextWake"/>
    public long NextWake => _requests.NextWake;

    /// <summary>Whether a message is for a coordinator. All others are for a replica.</summary>
    public static bool Handles(Message message) => message is Holding or Minted or Stored or Refused;

    public void Submit(Moment now, QuorumRequest request)
    {
        Now = now;
        _requests.Submit(request);
    }

    public void Receive(Moment now, in QuorumEnvelope envelope)
    {
        Now = now;
        if (envelope.To == _options.Self && string.Equals(envelope.Cluster, _options.Cluster, StringComparison.Ordinal))
            _requests.Receive(envelope.From, envelope.Message);
    }

    public void Tick(Moment now)
    {
        Now = now;
        _requests.Wake();
    }

    bool ICoordinatorPort.IsReachable(ReplicaId replica) => !Unreachable.Contains(replica);

    long ICoordinatorPort.NextNumber() => _nextNumber();

    void ICoordinatorPort.Send(ReplicaId to, Message message) =>
        _outbox.Messages.Add(new QuorumEnvelope(_options.Self, to, _options.Cluster, message) { Epoch = Placement.Epoch });

    void ICoordinatorPort.Notice(QuorumNoticeKind kind, QuorumKey key, ReplicaId replica) =>
        _outbox.Notices.Add(new QuorumNotice(kind, key, replica));

    void ICoordinatorPort.Complete(QuorumRequest request, QuorumOutcome outcome) =>
        _outbox.Completions.Add(new QuorumCompletion(request, outcome));
}
