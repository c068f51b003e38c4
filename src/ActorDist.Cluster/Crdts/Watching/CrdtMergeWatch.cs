using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>
/// Records what this node's copies of objects take from those of others. It learns of states as they are stored: for a subscriber the replicator would
/// encode the whole of a state ten times a second, to see whether it has changed.
/// </summary>
internal sealed class CrdtMergeWatch : ReceiveActor, IWithTimers
{
    /// <summary>Changes within this time are one.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly Dictionary<string, IReplicatedData> _known = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReplicatedData> _changed = new(StringComparer.Ordinal);
    private readonly NodeEventLog _log;

    public CrdtMergeWatch(NodeEventLog log)
    {
        _log = log;
        Receive<DurableKeyChanged>(Take);
        Receive<Look>(_ =>
        {
            foreach (var (key, data) in _changed)
                Record(key, data);
            _changed.Clear();
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(NodeEventLog log) => Akka.Actor.Props.Create(() => new CrdtMergeWatch(log));

    private void Take(DurableKeyChanged state)
    {
        if (state.IsDeleted)
        {
            _known.Remove(state.Key);
            _changed.Remove(state.Key);
        }
        else if (state.IsLoaded)
        {
            _known[state.Key] = state.Data;
        }
        else
        {
            if (_changed.Count == 0)
                Timers.StartSingleTimer(nameof(Look), Look.Instance, Interval);
            _changed[state.Key] = state.Data;
        }
    }

    private void Record(string key, IReplicatedData data)
    {
        if (CrdtName.OfKey(key) is not { Type: ReplicatedDataType type } name)
            return;
        var others = new ChangeSource(type).Of(_known.GetValueOrDefault(key), data).Where(node => !node.Equals(_cluster.SelfUniqueAddress)).ToArray();
        _known[key] = data;
        if (others.Length > 0 && _log.TakesSample(EventKind.CrdtMerged))
            _log.Record(EventKind.CrdtMerged, name.ToString(), from: string.Join(", ", others.Select(_cluster.NameOf).Order(StringComparer.Ordinal)));
    }

    private sealed record Look : INoSerializationVerificationNeeded
    {
        private Look()
        {
        }

        public static Look Instance { get; } = new();
    }
}
