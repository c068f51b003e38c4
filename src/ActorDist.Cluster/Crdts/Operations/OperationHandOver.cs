using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>Transfers the operation-based CRDTs during a replica set change.</summary>
internal sealed class OperationHandOver(ActorSystem system) : IReplicatedStore
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);
    private readonly ActorSelection _actor = system.ActorSelection($"/user/{OperationActor.Name}");

    /// <inheritdoc/>
    public string Name => "objects by operations";

    /// <inheritdoc/>
    public Task<StoreReport> HandOverAsync(Configuration joint, long round) =>
        _actor.Ask<StoreReport>(new OperationProtocol.HandOver(joint.Epoch, round), Timeout);
}
