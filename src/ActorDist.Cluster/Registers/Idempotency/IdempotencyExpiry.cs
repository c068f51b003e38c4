using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.Transactions;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Ends periods and removes expired idempotency records. Every replica does both, because any replica may be down or may have missed
/// a record. Each waits one period longer than the replica before it in the configuration, so they rarely remove the same record.
/// </summary>
internal sealed class IdempotencyExpiry : ReceiveActor, IWithTimers
{
    private const int Page = 1000;

    /// <summary>Removals that share their syncs. Only one record in 26 has expired, so they come from several pages.</summary>
    private const int Batch = 256;

    /// <summary>Limits the sweeps for short-lived records to 2% of one core. They must read the other records too.</summary>
    private const int RestPerScan = 50;

    /// <summary>
    /// The extra periods for which a record is kept: one because it was written part-way through a period, and one because its writer's
    /// view may be a period behind.
    /// </summary>
    private const int Slack = 2;

    private static readonly TimeSpan LongestInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Meter _meter = new("ActorDist.Idempotency");
    private readonly IdempotencyStore _keyStore;
    private readonly ReplicaEngine _engine;
    private readonly AcceptorStore _store;
    private readonly EngineOptions _options;
    private readonly TimeSpan _interval;
    private Sweep? _sweep;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public IdempotencyExpiry(IdempotencyStore keyStore, ReplicaEngine engine, AcceptorStore store, EngineOptions options)
    {
        (_keyStore, _engine, _store, _options) = (keyStore, engine, store, options);
        var settings = options.Settings.Idempotency;
        _interval = new[] { LongestInterval, settings.Period / 4, settings.Epoch / 4 }.Min();
        _meter.CreateObservableGauge(
            "actordist.idempotency.keys", () => keyStore.Keys.Count, description: "Records of keys that users supplied");
        _meter.CreateObservableGauge(
            "actordist.idempotency.max_keys",
            IEnumerable<Measurement<long>> () => keyStore.Limit is { } limit ? [new(limit.Records)] : [],
            description: "The number of records that the free disk space and max-keys allow");
        _meter.CreateObservableGauge(
            "actordist.idempotency.short_lived_keys",
            () => keyStore.ShortLivedKeys.Count,
            description: "Records of keys that clients generated");
        _meter.CreateObservableGauge(
            "actordist.idempotency.expiry_delay",
            () => Math.Max(0, (keyStore.Keys.PeriodAge - settings.Period).TotalSeconds),
            "s",
            "How long the expiry of idempotency records is overdue");
        ReceiveAsync<Tick>(async tick => Timers.StartSingleTimer(nameof(Tick), tick, await TickAsync() ? _interval : RetryInterval));

        // One page per message, so that a long sweep does not hold up the ticks.
        ReceiveAsync<Sweep>(SweepPageAsync, sweep => sweep == _sweep);
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(IdempotencyStore keyStore, ReplicaEngine engine, AcceptorStore store, EngineOptions options) =>
        Akka.Actor.Props.Create(() => new IdempotencyExpiry(keyStore, engine, store, options));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), new Tick(), RetryInterval);

    /// <inheritdoc />
    protected override void PostStop() => _meter.Dispose();

    /// <returns>Whether a quorum answered.</returns>
    private async Task<bool> TickAsync()
    {
        var (keys, shortLived) = (_keyStore.Keys, _keyStore.ShortLivedKeys);
        if (_engine.WaitingFor is not null || await keys.LearnAsync() < 0 || await shortLived.LearnAsync() < 0)
            return false;
        await _keyStore.Space.LearnAsync();
        var configuration = _engine.Replica!.Configuration;
        if (!configuration.IsInOld(_options.Self))
            return true;
        if (_sweep is not { } sweep || IsOutdated(sweep))
        {
            _sweep = new Sweep(keys.Known, shortLived.Known, configuration.IndexOf(_options.Self));
            Self.Tell(_sweep);
            return true;
        }

        if (sweep.IsDone && keys.IsPeriodOver)
            await keys.AdvanceAsync(sweep.Keys.Period, Recount(keys, sweep.Keys, sweep.KeysLeft));
        await EndEpochAsync(sweep);
        return true;
    }

    private bool IsOutdated(Sweep sweep)
    {
        if (sweep.EndedAt is not { } endedAt)
            return false;
        if (sweep.Keys.Period != _keyStore.Keys.Known.Period)
            return true;
        var hasRested = Stopwatch.GetElapsedTime(endedAt) >= sweep.ScanTime * RestPerScan;
        return hasRested && sweep.ShortLived.Period != _keyStore.ShortLivedKeys.Known.Period;
    }

    /// <summary>An epoch does not wait for a sweep, which takes longer than an epoch if there are many records.</summary>
    private Task EndEpochAsync(Sweep sweep)
    {
        var ledger = _keyStore.ShortLivedKeys;

        // Read the ledger before its age. If another caller learns of a new epoch in between, that one is not ended early.
        var known = ledger.Known;

        // Without short-lived records, the epoch does not advance, which avoids scanning the disk for them.
        if (!ledger.IsPeriodOver || ledger.Count + sweep.ShortLivedLeft == 0)
            return Task.CompletedTask;
        if (!sweep.IsDone || sweep.HasEndedEpoch)
            return ledger.AdvanceAsync(known.Period, known.Count);

        sweep.HasEndedEpoch = true;
        return ledger.AdvanceAsync(known.Period, Recount(ledger, sweep.ShortLived, sweep.ShortLivedLeft));
    }

    private static long Recount(LedgerClient ledger, KeyLedger atSweep, long left) =>
        left + Math.Max(0, ledger.Known.Count - atSweep.Count);

    private async Task SweepPageAsync(Sweep sweep)
    {
        var began = Stopwatch.GetTimestamp();
        var isKeyRecord = sweep.Kind is KeyRecordStateMachine.KindName;
        var (page, through) = _store.List(sweep.Kind + "/", sweep.After, Page, static (key, state) => (Key: key, State: state));
        foreach (var (key, state) in page.Where(record => record.State.Exists))
        {
            var (request, period) = isKeyRecord ? Of(KeyRecord.Decode(state.Content)) : Of(TransactionResult.Decode(state.Content));
            if (!sweep.Keeps(KeyedRequest.EpochOf(request), period))
                sweep.Expired.Add((key, isKeyRecord ? KeyRecordStateMachine.Remove(period) : TransactionResultStateMachine.Remove(period)));
        }

        sweep.After = through;
        sweep.ScanTime += Stopwatch.GetElapsedTime(began);
        if (through is null || sweep.Expired.Count >= Batch)
        {
            await Task.WhenAll(sweep.Expired.Select(record => _keyStore.RemoveAsync(record.Key, record.Command)));
            sweep.Expired.Clear();
        }

        if (through is null && !isKeyRecord)
        {
            sweep.EndedAt = Stopwatch.GetTimestamp();
            _log.Debug("{Keys} idempotency records and {ShortLived} short-lived ones are left", sweep.KeysLeft, sweep.ShortLivedLeft);
            return;
        }

        if (through is null)
            sweep.Kind = TransactionResultStateMachine.KindName;
        Self.Tell(sweep);
    }

    private static (ulong Request, long Period) Of(KeyRecord receipt) => (receipt.Request, receipt.Period);

    private static (ulong Request, long Period) Of(TransactionResult result) => (result.Request, result.Period);

    /// <summary>One pass over this replica's records, with both ledgers as they were at its start.</summary>
    private sealed class Sweep(KeyLedger keys, KeyLedger shortLived, int rank) : INoSerializationVerificationNeeded
    {
        public KeyLedger Keys => keys;

        public KeyLedger ShortLived => shortLived;

        public string Kind { get; set; } = KeyRecordStateMachine.KindName;

        public RegisterKey? After { get; set; }

        /// <summary>The records that await their removal.</summary>
        public List<(RegisterKey Key, byte[] Command)> Expired { get; } = [];

        /// <summary>The time spent reading, without the removals.</summary>
        public TimeSpan ScanTime { get; set; }

        public long? EndedAt { get; set; }

        public bool IsDone => EndedAt is not null;

        /// <summary>Whether <see cref="ShortLivedLeft"/> was reported to the ledger.</summary>
        public bool HasEndedEpoch { get; set; }

        /// <summary>Records that still count against the limit in the next period.</summary>
        public long KeysLeft { get; private set; }

        public long ShortLivedLeft { get; private set; }

        /// <summary>Whether a record stays. Counts it if so.</summary>
        public bool Keeps(int? epoch, long period)
        {
            // A permanent record has the period long.MaxValue.
            var expiresAt = Math.Min(period, long.MaxValue / 2) + IdempotencySettings.Periods + Slack;
            if (keys.Period - rank >= expiresAt || shortLived.Period - rank > epoch + GeneratedKey.Epochs)
                return false;
            if (epoch is not null)
                ShortLivedLeft++;
            else if (keys.Period + 1 < expiresAt)
                KeysLeft++;
            return true;
        }
    }

    private sealed record Tick : INoSerializationVerificationNeeded;
}
