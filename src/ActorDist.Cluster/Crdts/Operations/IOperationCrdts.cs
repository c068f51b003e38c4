using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>The operation-based CRDTs of one replica, on this node or another.</summary>
internal interface IOperationCrdts
{
    Task<CrdtOutcome> CreateAsync(CrdtName name, CancellationToken cancellation);

    Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation);

    Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation);

    Task<OperationProtocol.Shown> ShowAsync(CrdtName name, CancellationToken cancellation);

    IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, CancellationToken cancellation);
}
