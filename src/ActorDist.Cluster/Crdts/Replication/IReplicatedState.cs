using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// A state-based CRDT from <see cref="Core.Crdts"/>, wrapped for Akka.DistributedData and serialized by <see cref="CrdtSerializer"/>.
/// </summary>
public interface IReplicatedState : IReplicatedData
{
    /// <summary>The node incarnations that have changed the state and have not been pruned.</summary>
    IReadOnlyCollection<UniqueAddress> ChangedBy { get; }

    /// <summary>The size of the encoded state in bytes.</summary>
    int EncodedLength { get; }
}
