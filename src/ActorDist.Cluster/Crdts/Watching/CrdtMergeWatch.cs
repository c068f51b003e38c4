using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Clocks;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>
/// Records an event when a local CRDT merges remote updates. It listens to the durable store, because a replicator subscription would
/// serialize the whole state ten times a second to detect changes.
/// </summary>
internal sealed class CrdtMergeWatch : ReceiveActor, IWithTimers
{
    /// <summary>Changes within this interval are recorded as one event.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan ClockTimeout = TimeSpan.FromSeconds(3);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly Dictionary<string, IReplicatedData> _known = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReplicatedData> _changed = new(StringComparer.Ordinal);
    private readonly NodeEventLog _log;

    public CrdtMergeWatch(NodeEventLog log)
    {
        _log = log;
        Receive<DurableKeyChanged>(Take);
        Receive<Merged>(OnMerged);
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
            _ = Task.WhenAll(others.Select(ClockOfAsync)).PipeTo(Self, success: clocks => new Merged(name, others, clocks));
    }

    /// <summary>
    /// Asks the writer for its Lamport time, which Akka's deltas and gossip cannot carry. Returns null if it does not answer.
    /// </summary>
    private async Task<LamportClock?> ClockOfAsync(Akka.Cluster.UniqueAddress writer)
    {
        // Skip the request if the writer has left, or if the application has no event stream and so cannot send it.
        if (SystemTraces.Get(_cluster.System).Recorder is null || !_cluster.State.Members.Any(member => member.UniqueAddress.Equals(writer)))
            return null;
        try
        {
            var source = _cluster.System.ActorSelection(new RootActorPath(writer.Address) / "user" / EventSource.Name);
            return (await source.Ask<EventProtocol.Batch>(EventSource.ClockOnly, ClockTimeout)).Lamport;
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }

    private void OnMerged(Merged merged)
    {
        _log.CatchUp(merged.Clocks.Max(clock => clock?.Time ?? 0));
        _log.Record(
            EventKind.CrdtMerged,
            merged.Name.ToString(),
            from: string.Join(", ", merged.Writers.Select(_cluster.NameOf).Order(StringComparer.Ordinal)),
            detail: Array.Exists(merged.Clocks, clock => clock is null) ? "a writer's Lamport time is unknown" : null);
    }

    private sealed record Merged(CrdtName Name, Akka.Cluster.UniqueAddress[] Writers, LamportClock?[] Clocks) : INoSerializationVerificationNeeded;

    private sealed record Look : INoSerializationVerificationNeeded
    {
        private Look()
        {
        }

        public static Look Instance { get; } = new();
    }
}
