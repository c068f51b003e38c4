using ActorDist.Cluster.Events;

namespace ActorDist.Cluster.Crdts;

internal static class CrdtEvents
{
    /// <summary>Call it before the change can leave this node. Otherwise a merge could get an earlier Lamport time.</summary>
    public static void RecordChange(this NodeEventLog events, CrdtName name, string act, CrdtLevel level)
    {
        if (events.TakesSample(EventKind.CrdtChanged))
            events.Record(EventKind.CrdtChanged, name.ToString(), detail: $"{act}, {level.ToString().ToLowerInvariant()}");
    }
}
