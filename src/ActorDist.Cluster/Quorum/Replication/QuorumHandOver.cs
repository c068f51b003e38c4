using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>Transfers this node's quorum store data during a replica set change.</summary>
internal sealed class QuorumHandOver(QuorumActors actors, QuorumSettings settings) : IReplicatedStore
{
    /// <inheritdoc/>
    public string Name => "quorum store";

    /// <inheritdoc/>
    public int FewestCopies(int replicas) => settings.Buckets.FewestCopies(replicas);

    /// <inheritdoc/>
    public int SpareCopies(int replicas) => settings.Buckets.SpareCopies(replicas);

    /// <inheritdoc/>
    public async Task<StoreReport> HandOverAsync(Configuration joint, long round)
    {
        var coordinator = await actors.AskAsync<CoordinatorStatus>(new GetCoordinatorStatus());
        var replica = (await actors.AskAsync<HandOverProgress>(new ContinueHandOver(joint.Epoch, round))).Report;

        // Report the lower of the two epochs, so that the replica change waits for requests that still use only the old ring.
        return replica with { FollowedEpoch = Math.Min(replica.FollowedEpoch, coordinator.FollowedEpoch) };
    }
}
