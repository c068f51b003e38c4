using System.Diagnostics;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>Records the quorum actors' work in the node's event log.</summary>
internal sealed class QuorumEvents(NodeEventLog log, QuorumActors node)
{
    public NodeEventLog Log => log;

    /// <summary>A message between this node's own actors cannot be lost, so it is also recorded as received.</summary>
    public void Sent(in QuorumEnvelope envelope)
    {
        if (!log.Traces.IsOn)
            return;
        log.Traces.Sent(NameOf(envelope.To), QuorumText.Describe(envelope, node.Ring));
        if (envelope.To == envelope.From)
            Received(envelope, lamport: 0);
    }

    public void Received(in QuorumEnvelope envelope, ulong lamport)
    {
        if (log.Traces.IsOn)
            log.Traces.Received(NameOf(envelope.From), QuorumText.Describe(envelope, node.Ring), lamport);
    }

    /// <summary>Call it before a sync, and pass the result to <see cref="Synced"/>.</summary>
    public QuorumKey[] TracedKeys(QuorumStore store) => log.Traces.IsOn ? [.. store.UnsyncedKeys] : [];

    public void Synced(QuorumKey[] keys)
    {
        foreach (var key in keys)
            log.Traces.Note(QuorumText.SubjectOf(key), TraceRecorder.Fsync);
    }

    public void Record(IList<QuorumNotice> notices)
    {
        foreach (var notice in notices)
        {
            var kind = notice.Kind switch
            {
                QuorumNoticeKind.HintStored => EventKind.HintStored,
                QuorumNoticeKind.HintDelivered => EventKind.HintDelivered,
                QuorumNoticeKind.ReadRepaired => EventKind.RepairRead,
                QuorumNoticeKind.Exchanged => EventKind.RepairExchanged,
                _ => throw new UnreachableException($"The notice {notice.Kind} has no event."),
            };
            if (!log.TakesSample(kind))
                continue;
            var other = node.Ring.NameOf(notice.Replica);
            if (notice.Kind is QuorumNoticeKind.Exchanged)
                log.Record(kind, notice.Key.Text, from: other, to: null);
            else
                log.Record(kind, notice.Key.Text, from: null, to: other);
        }
    }

    private string NameOf(ReplicaId disk) => node.Ring.IndexOf(disk) >= 0 ? node.Ring.NameOf(disk) : log.Traces.NameOfDisk(disk);
}
