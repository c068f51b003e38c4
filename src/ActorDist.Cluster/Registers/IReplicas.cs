using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers;

/// <summary>Inspects and changes the replica set.</summary>
public interface IReplicas
{
    /// <summary>This node's local view of the replica set.</summary>
    ReplicasView View { get; }

    /// <summary>Returns a replica status report from each member that answers in time.</summary>
    Task<IReadOnlyList<ReplicaReport>> SurveyAsync();

    /// <summary>Returns a register's consensus state on each replica that answers in time.</summary>
    Task<IReadOnlyList<RegisterInspection>> InspectAsync(RegisterKey key);

    /// <summary>
    /// Changes the replica set online: enters a joint configuration, copies the data, and installs the new set. Repeating a change that
    /// another node began takes it over.
    /// </summary>
    /// <param name="change">The nodes to add and remove.</param>
    /// <param name="progress">Notified of each step.</param>
    /// <param name="cancellation">Stops waiting for completion. The change itself continues.</param>
    /// <exception cref="ReplicaChangeException">The change was rejected or has failed.</exception>
    Task<ReplicasView> ChangeAsync(ReplicaChange change, IProgress<ReconfigurationStatus>? progress, CancellationToken cancellation);
}
