using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Cluster.Quorum;

/// <summary>Administers the quorum store: key placement, replica status and manual repair.</summary>
internal interface IQuorumReplicas
{
    /// <summary>The ring that places keys on replicas. Empty until the cluster is bootstrapped.</summary>
    ReplicaRing Ring { get; }

    /// <summary>The reason that requests cannot be served yet, or null once the replica set is known.</summary>
    string? WaitingFor { get; }

    /// <summary>Returns a key's preference list: its primaries, then its fallbacks.</summary>
    IReadOnlyList<QuorumPlace> PreferenceList(QuorumKey key);

    /// <summary>Returns a status report from each node that answers in time.</summary>
    Task<IReadOnlyList<QuorumReport>> SurveyAsync();

    /// <summary>Describes the local copy of an object on each replica that answers in time.</summary>
    Task<IReadOnlyList<QuorumInspection>> InspectAsync(QuorumKey key);

    /// <summary>Runs anti-entropy between all replicas now.</summary>
    /// <returns>One result for each node that answers in time.</returns>
    Task<IReadOnlyList<QuorumRepair>> RepairAsync();
}
