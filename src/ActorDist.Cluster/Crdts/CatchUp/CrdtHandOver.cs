using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>Transfers the state-based CRDTs during a replica set change.</summary>
internal sealed class CrdtHandOver(ActorSystem system, NodeDirectory directory) : IReplicatedStore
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
