using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>A replicator key whose data type is not known at compile time.</summary>
internal sealed class ReplicatorKey(string id) : Key<IReplicatedData>(id);
