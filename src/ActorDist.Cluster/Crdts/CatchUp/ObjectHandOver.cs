using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>This node's objects that Akka.DistributedData replicates, in a change of the replicas.</summary>
/// <param name="system">The actor system.</param>
/// <param name="directory">Tells where which disk is.</param>
internal sealed class ObjectHandOver(ActorSystem system, NodeDirectory directory) : IReplicatedStore
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);
    private readonly ActorSelection _actor = system.ActorSelection($"/user/{CatchUpActor.Name}");

    /// <inheritdoc/>
    public string Name => "replicated objects";

    /// <inheritdoc/>
    public Task<StoreReport> HandOverAsync(Configuration joint, long round)
    {
        var old = ReplicaNodes.ByDisk(directory.Nodes)
            .Where(node => joint.IsInOld(node.Key))
            .Select(node => Address.Parse(node.Value.Address));
        return _actor.Ask<StoreReport>(new CatchUpProtocol.HandOver(joint.Epoch, round, [.. old]), Timeout);
    }
}
