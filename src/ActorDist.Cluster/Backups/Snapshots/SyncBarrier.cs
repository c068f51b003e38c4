using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Registers.Replication;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>Holds or releases the syncs of a replica. Unlike an engine call, it does not itself wait for a sync.</summary>
internal sealed class SyncBarrier(bool isHeld)
    : TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    /// <summary>Returns the number of the replica's last durable commit.</summary>
    public static Task<long> SetAsync(ReplicaEngine engine, bool isHeld, CancellationToken cancellation)
    {
        var input = new SyncBarrier(isHeld);
        if (!engine.Post(input))
            input.SetCanceled(cancellation);
        return input.Task.WaitAsync(cancellation);
    }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) => SetResult(engine.HoldSyncs(isHeld, now));
}
