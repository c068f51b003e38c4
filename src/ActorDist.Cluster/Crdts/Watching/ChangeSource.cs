using ActorDist.Cluster.Crdts.Types;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>Compares two states of a CRDT to find the nodes that changed it.</summary>
internal sealed class ChangeSource(ReplicatedDataType type)
{
    /// <summary>Returns the node incarnations whose counters advanced. Empty if the type has no per-node counters.</summary>
    public IEnumerable<UniqueAddress> Of(IReplicatedData? before, IReplicatedData after)
    {
        var counted = before is null ? null : type.Progress(before);
        return type.Progress(after)
            .Where(pair => pair.Value > (counted?.GetValueOrDefault(pair.Key) ?? 0))
            .Select(pair => pair.Key);
    }
}
