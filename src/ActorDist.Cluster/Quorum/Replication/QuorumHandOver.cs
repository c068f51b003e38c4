using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>This node's part of the quorum store in a change of the replicas.</summary>
/// <param name="engine">The node's engine.</param>
/// <param name="settings">Has the buckets.</param>
internal sealed class QuorumHandOver(QuorumEngine engine, QuorumSettings settings) : IReplicatedStore
{
    /// <inheritdoc/>
    public string Name => "quorum store";

    /// <inheritdoc/>
    public int FewestCopies => settings.Buckets.FewestCopies;

    /// <inheritdoc/>
    public Task<StoreReport> HandOverAsync(Configuration joint, long round) => engine.CallAsync((on, _) => on.HandOver(joint.Epoch, round));
}
