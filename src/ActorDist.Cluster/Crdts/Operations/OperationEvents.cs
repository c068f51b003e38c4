using ActorDist.Cluster.Events;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>Carries the event log's Lamport time in the broadcast's frames, and records them in open traces.</summary>
internal sealed class OperationEvents(NodeEventLog log, Func<ReplicaId, string> nameOf)
{
    public OperationFrame Sent(ReplicaId to, OperationFrame frame)
    {
        foreach (var item in log.Traces.IsOn ? frame.Items : [])
            log.Traces.Sent(nameOf(to), Describe(item));
        return frame with { Lamport = log.Clock.Time };
    }

    public void Received(OperationFrame frame)
    {
        log.CatchUp(frame.Lamport);
        foreach (var item in log.Traces.IsOn ? frame.Items : [])
            log.Traces.Received(nameOf(frame.From), Describe(item), frame.Lamport);
    }

    public void Note(CrdtName name, string text)
    {
        if (log.Traces.IsOn)
            log.Traces.Note($"crdt/{name.Name}", text);
    }

    private TracedMessage Describe(OperationFrame.Item item) => new($"crdt/{item.Name}", "", item.Message switch
    {
        BroadcastMessage.Operations { Items: [var one] } => $"operation {nameOf(one.Dot.Origin.Replica)}:{one.Dot.Counter} after {Describe(one.Before)}",
        BroadcastMessage.Operations many => $"operations ({many.Items.Length})",
        BroadcastMessage.Have have => $"have {Describe(have.Delivered)}",
        BroadcastMessage.Want want => $"want all after {Describe(want.Delivered)}",
        _ => "snapshot",
    });

    private string Describe(VectorClock clock) => clock.ToString(origin => nameOf(origin.Replica));
}
