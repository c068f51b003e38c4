using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using ActorDist.Faults.Table;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Looks up the injected link faults for each replica's streams. Thread-safe.</summary>
internal sealed class StreamFlows(NodeFaults faults, NodeDirectory directory)
{
    private Dictionary<ReplicaId, LinkFlow> _flows = [];
    private long _version = -1;

    /// <summary>Returns the link to a replica, or null until its node name is known.</summary>
    public LinkFlow? With(ReplicaId replica)
    {
        var version = directory.Version;
        if (Volatile.Read(ref _version) != version)
        {
            // Keep the old entries: a replica never changes its name, and may still send after it leaves the directory.
            var flows = new Dictionary<ReplicaId, LinkFlow>(Volatile.Read(ref _flows));
            foreach (var (id, node) in ReplicaNodes.ByDisk(directory.Nodes))
                flows[id] = faults.Flow(node.Name, NodeFaults.StreamChannel);
            Volatile.Write(ref _flows, flows);
            Volatile.Write(ref _version, version);
        }

        return Volatile.Read(ref _flows).GetValueOrDefault(replica);
    }

    /// <summary>Whether to deliver a received frame. Called on the connection's thread.</summary>
    public bool Arrives(ReplicaId from, int bytes) => With(from) is not { } flow || flow.Arrives(bytes);
}
