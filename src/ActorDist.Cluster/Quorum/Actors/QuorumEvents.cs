using ActorDist.Cluster.Events;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>Records the quorum actors' work in the node's event log.</summary>
internal sealed class QuorumEvents(NodeEventLog log, QuorumActors node)
{
    public void Record(IList<QuorumNotice> notices)
    {
        foreach (var notice in notices)
        {
            var kind = notice.Kind switch
            {
                QuorumNoticeKind.HintStored => EventKind.HintStored,
                QuorumNoticeKind.HintDelivered => EventKind.HintDelivered,
                QuorumNoticeKind.ReadRepaired => EventKind.RepairRead,
                _ => EventKind.RepairExchanged,
            };
            if (!log.TakesSample(kind))
                continue;
            var (other, isFrom) = (node.Ring.NameOf(notice.Replica), notice.Kind is QuorumNoticeKind.Exchanged);
            log.Record(kind, notice.Key.Text, from: isFrom ? other : null, to: isFrom ? null : other);
        }
    }
}
