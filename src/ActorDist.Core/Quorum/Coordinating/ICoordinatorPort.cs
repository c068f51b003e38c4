using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>The inputs and outputs of a coordinator.</summary>
internal interface ICoordinatorPort
{
    /// <summary>Time of the step under way.</summary>
    Moment Now { get; }

    /// <summary>Where keys are placed.</summary>
    Placement Placement { get; }

    /// <summary>Whether a replica is believed to be up; the replica itself always is.</summary>
    bool IsReachable(ReplicaId replica);

    /// <summary>A number that no other request, batch or exchange of this disk ever has.</summary>
    long NextNumber();

    /// <summary>Sends a message immediately. The recipient may be this replica.</summary>
    void Send(ReplicaId to, QuorumProtocol.Message message);

    /// <summary>Reports an event for monitoring.</summary>
    void Notice(QuorumNoticeKind kind, QuorumKey key, ReplicaId replica);

    /// <summary>Answers a request.</summary>
    void Complete(QuorumRequest request, QuorumOutcome outcome);
}
