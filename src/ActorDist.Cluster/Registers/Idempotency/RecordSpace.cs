using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Reports;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>The free space that decides whether this node admits new idempotency keys.</summary>
internal sealed class RecordSpace(ReplicaEngine engine, AcceptorStore store, ReplicaAdministration replicas, EngineOptions options)
{
    private const long Unknown = -1;
    private long _ofReplicas = Unknown;

    /// <summary>
    /// The bytes above the reserve of this replica's disk. A node that stores no records uses the value that a majority of the replicas
    /// has. Null if it is unknown, or if this node's disk is full, because the storage then rejects every write with its own reason.
    /// </summary>
    public long? SpareBytes
    {
        get
        {
            if (store.IsFull)
                return null;
            if (IsReplica)
                return store.SpareBytes;
            var learned = Volatile.Read(ref _ofReplicas);
            return learned == Unknown ? null : learned;
        }
    }

    private bool IsReplica => engine.Replica?.Configuration.IndexOf(options.Self) >= 0;

    /// <summary>Asks the replicas for their free space, unless this node is one of them.</summary>
    public async Task LearnAsync()
    {
        if (!IsReplica)
            Volatile.Write(ref _ofReplicas, await replicas.SpareBytesAsync() ?? Unknown);
    }
}
