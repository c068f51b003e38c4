using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum;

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

    /// <summary>Sends at once; this replica itself is a receiver like any other.</summary>
    void Send(ReplicaId to, QuorumProtocol.Message message);

    /// <summary>Tells of something worth seeing.</summary>
    void Notice(QuorumNoticeKind kind, QuorumKey key, ReplicaId replica);

    /// <summary>Answers a request.</summary>
    void Complete(QuorumRequest request, QuorumOutcome outcome);
}
