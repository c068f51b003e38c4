using System.Diagnostics;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Storing;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>Serves reports, backups and replica changes inside <see cref="ReplicaActor"/>.</summary>
internal sealed class ReplicaMaintenance(QuorumStore store, OutgoingQuorumFrames frames, QuorumOutbox outbox)
{
    private ContinueHandOver? _begun;

    /// <summary>Returns the reply. <paramref name="replica"/> is null until the replica set is known.</summary>
    public Local Handle(Maintenance request, QuorumReplica? replica, Moment now)
    {
        switch (request)
        {
            case GetReplicaStatus:
                return StatusOf(replica);
            case BeginExchange exchange:
                var before = StatusOf(replica);
                replica?.Repair(now, exchange.Peer, outbox);
                return before;
            case LoadRecord load:
                var record = store.Load(load.HintFor, load.Key, out _);
                return new Records(record is null ? [] : [new(load.Key, record)], IsLast: true, [.. store.Hints.Keys]);
            case ScanRecords scan:
                var page = store.Page(scan.HintFor, scan.After, scan.MaxObjects, scan.MaxBytes, out _);
                return new Records(page.Records, !page.IsFull, [.. store.Hints.Keys]);
            case RestoreObject restore:
                if (replica is null)
                    return new Restored(QuorumActors.NoRing, store.Hints.Values.Sum());
                var error = store.Shortage ?? replica.Restore(now, restore.Key, restore.Value, outbox);
                return new Restored(error, store.Hints.Values.Sum());
            case ContinueHandOver handOver:
                return new HandOverProgress(Continue(handOver, replica, now));
            default:
                throw new UnreachableException($"{request} has no handler");
        }
    }

    private ReplicaStatus StatusOf(QuorumReplica? replica) => new(replica?.Statistics, store.Hints.ToDictionary(), frames.Traffic);

    private StoreReport Continue(ContinueHandOver handOver, QuorumReplica? replica, Moment now)
    {
        if (replica is null || replica.Placement.Epoch != handOver.Epoch)
            return new StoreReport(replica?.Placement.Epoch ?? 0, Round: 0, Owed: null);
        if (handOver.Round > 0 && handOver != _begun)
        {
            _begun = handOver;
            replica.BeginHandOver(now, outbox);
        }

        var owed = replica.OwedBeforeLeave;
        if (owed is not null && store.Shortage is { } shortage)
            owed = $"is blocked: {shortage}";
        return new StoreReport(handOver.Epoch, handOver.Round, owed);
    }
}
