using System.Diagnostics;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>
/// Collects the records of registers without content once they are old enough. Every replica looks at its own disk, which may hold
/// records that the others missed. Collection needs every replica, so it pauses while one is down.
/// </summary>
internal sealed class TombstoneCollector : ReceiveActor, IWithTimers
{
    /// <summary>Each replica waits this many times collect-after longer than the one before it, so they rarely collect at once.</summary>
    private const int Stagger = 4;

    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(20);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReplicaEngine _engine;
    private readonly AcceptorStore _store;
    private readonly NodeDirectory _directory;
    private readonly EngineOptions _options;
    private readonly IdempotencyStore _keyStore;
    private readonly Func<TransactionLock, Task> _endTransaction;
    private TombstoneWatch? _watch;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public TombstoneCollector(
        ReplicaEngine engine, AcceptorStore store, NodeDirectory directory, EngineOptions options, IdempotencyStore keyStore,
        Func<TransactionLock, Task> endTransaction)
    {
        _engine = engine;
        _store = store;
        _directory = directory;
        _options = options;
        _keyStore = keyStore;
        _endTransaction = endTransaction;
        ReceiveAsync<Tick>(TickAsync);
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(
        ReplicaEngine engine, AcceptorStore store, NodeDirectory directory, EngineOptions options, IdempotencyStore keyStore,
        Func<TransactionLock, Task> endTransaction) =>
        Akka.Actor.Props.Create(() => new TombstoneCollector(engine, store, directory, options, keyStore, endTransaction));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), Tick.Instance, Idle);

    private async Task TickAsync(Tick tick)
    {
        var pause = Idle;
        try
        {
            pause = await LookAsync();
        }
        catch (OperationCanceledException)
        {
            BranchProbe.Reached(RareBranch.CollectorOutlivedReplica);
            _log.Debug("Tombstones were not collected, because the replica has stopped");
        }

        Timers.StartSingleTimer(nameof(Tick), tick, pause);
    }

    /// <summary>Runs one scan step, and returns the delay until the next.</summary>
    private async Task<TimeSpan> LookAsync()
    {
        var configuration = _engine.Replica?.Configuration ?? Configuration.None;
        var rank = configuration.IndexOf(_options.Self);
        if (configuration.IsJoint || rank < 0)
        {
            _watch = null;
            return Idle;
        }

        if (!configuration.Members.All(IsUp))
            return Idle;
        var slowdown = 1 + (Stagger * rank);
        var age = (long)_options.Settings.CollectAfter.TotalMilliseconds * slowdown;
        _watch ??= new TombstoneWatch((after, limit) => _store.List("", after, limit, StoredKey.From), age) { SeeksScattered = rank == 0 };

        var barePromises = 0L;
        await _engine.CallAsync((_, _) => { barePromises = _store.BarePromises.Check(); });

        // Skip this step while a collection is running, because starting another would abort it.
        if (_engine.Replica!.CollectionStatus.Phase is CollectionPhase.Confirming or CollectionPhase.RaisingFloor)
            return Soon;
        var began = Stopwatch.GetTimestamp();
        if (!await CollectAsync(_watch.Step(Environment.TickCount64, _store.Deletions + barePromises)))
            return Idle;

        // Replicas later in the configuration scan more slowly, because they only look for tombstones that the first one missed.
        var interval = TimeSpan.FromMilliseconds(_watch.Pause * (_watch.HasMorePages ? slowdown : 1));
        var rest = interval - Stopwatch.GetElapsedTime(began);
        return rest > Soon ? rest : Soon;
    }

    /// <returns>False if nothing could be done, because every tombstone waits for receipts that cannot be written now.</returns>
    private async Task<bool> CollectAsync(IReadOnlyList<StoredKey> ripe)
    {
        if (ripe.Count == 0)
            return true;
        List<IdempotencyArchiver.Offer> keyed = [];
        List<Tombstone> due = [];
        List<TransactionLock> abandoned = [];
        var timeout = (long)_options.Settings.OperationTimeout.TotalMilliseconds;
        await _engine.CallAsync((_, _) =>
        {
            foreach (var seen in ripe)
            {
                // Skip a record that another replica has already collected. Collecting it again would recreate it.
                if (_store.Load(seen.Key, out _) is not { } record)
                    continue;
                var state = RegisterState.Decode(record.State);
                abandoned.AddRange(StoredKey.HoldersOf(state).Where(holder => seen.Holders.Contains(holder.Transaction)));
                if (seen.Tombstone is not { } tombstone || tombstone != Tombstone.OfUnused(seen.Key, state))
                    continue;

                // Collection discards the tombstone's idempotency records, so move them to receipts first. A later scan finds it again.
                if (seen.Keyed.Count > 0)
                    keyed.Add(new IdempotencyArchiver.Offer(seen.Key, seen.Keyed));
                else
                    due.Add(tombstone);
            }
        });
        due = await _keyStore.Acknowledged.PrepareCollectionAsync(due);
        if (due.Count > 0)
            await _engine.CallAsync((engine, now) => engine.Replica!.CollectUnchanged(now, due, now + timeout, engine.Outbox));
        await Task.WhenAll(abandoned.DistinctBy(holder => holder.Transaction).Select(_endTransaction));
        _log.Debug("Requested the collection of {Count} tombstones", due.Count);

        // Waiting for the receipts keeps the scan from starting them faster than the replicas can write them.
        var moved = await Task.WhenAll(keyed.Select(offer => IdempotencyArchiver.MoveAsync(offer, _keyStore, _engine, _options)));
        return due.Count > 0 || keyed.Count == 0 || moved.Contains(value: true);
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
