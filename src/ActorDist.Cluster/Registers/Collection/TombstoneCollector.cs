using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>
/// Has the marks of deleted registers collected once they are old enough. Works on the replica that is first in the configuration, and only while
/// every replica's node is up, since all of them must take part.
/// </summary>
internal sealed class TombstoneCollector : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(1);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReplicaEngine _engine;
    private readonly AcceptorStore _store;
    private readonly NodeDirectory _directory;
    private readonly EngineOptions _options;
    private readonly ReceiptOffers _receipts;
    private TombstoneWatch? _watch;

    /// <summary>Made by <see cref="Props"/>.</summary>
    public TombstoneCollector(
        ReplicaEngine engine, AcceptorStore store, NodeDirectory directory, EngineOptions options, ReceiptOffers receipts)
    {
        (_engine, _store, _directory, _options, _receipts) = (engine, store, directory, options, receipts);
        ReceiveAsync<Tick>(async tick => Timers.StartSingleTimer(nameof(Tick), tick, await LookAsync()));
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(
        ReplicaEngine engine, AcceptorStore store, NodeDirectory directory, EngineOptions options, ReceiptOffers receipts) =>
        Akka.Actor.Props.Create(() => new TombstoneCollector(engine, store, directory, options, receipts));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), Tick.Instance, Idle);

    /// <returns>The pause before the next look.</returns>
    private async Task<TimeSpan> LookAsync()
    {
        var configuration = _engine.Replica?.Configuration ?? Configuration.None;
        if (configuration.IsJoint || configuration.Epoch == 0 || configuration.Members[0].Id != _options.Self)
        {
            _watch = null;
            return Idle;
        }

        if (!configuration.Members.All(IsUp))
            return Idle;
        _watch ??= new TombstoneWatch((after, limit) => _store.List("", after, limit, StoredKey.From), (long)_options.Settings.CollectAfter.TotalMilliseconds);

        // The next collection would call off the one that is under way.
        if (_engine.Replica!.CollectionStatus.Phase is not (CollectionPhase.Confirming or CollectionPhase.RaisingFloor))
            await CollectAsync(_watch.Step(Environment.TickCount64, _store.Deletions));
        return TimeSpan.FromMilliseconds(_watch.Pause);
    }

    private async Task CollectAsync(IReadOnlyList<StoredKey> ripe)
    {
        // With the tombstone goes what it remembers: named operations have their receipts first, and it is looked at anew.
        foreach (var tombstone in ripe.Where(tombstone => tombstone.Keyed.Count > 0))
            _receipts.Offer(tombstone.Key, tombstone.Keyed);
        var due = ripe.Where(tombstone => tombstone.Keyed.Count == 0).Select(tombstone => tombstone.Tombstone!.Value).ToList();
        if (due.Count == 0)
            return;
        var timeout = (long)_options.Settings.OperationTimeout.TotalMilliseconds;
        await _engine.CallAsync((engine, now) => engine.Replica!.CollectUnchanged(now, due, now + timeout, engine.Outbox));
        _log.Debug("Asked for the collection of {Count} deleted registers", due.Count);
    }

    private bool IsUp(Core.Consensus.Member member) =>
        _directory.Nodes.Any(node => string.Equals(node.DiskId, member.Id.ToString(), StringComparison.Ordinal));

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
