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
            "actordist.idempotency.keys", () => keyStore.Keys.Count, description: "Idempotency records that count against max-keys");
        _meter.CreateObservableGauge(
            "actordist.idempotency.max_keys", () => settings.MaxKeyRecords, description: "The setting actordist.idempotency.max-keys");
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
        var configuration = _engine.Replica!.Configuration;
        if (!configuration.IsInOld(_options.Self) || _sweep is { IsDone: false })
            return true;
        if (_sweep is not { } swept || swept.Keys.Period != keys.Known.Period || swept.ShortLived.Period != shortLived.Known.Period)
        {
            Self.Tell(_sweep = new Sweep(keys.Known, shortLived.Known, configuration.IndexOf(_options.Self)));
            return true;
        }

        await AdvanceAsync(keys, swept.Keys, swept.KeysLeft);

        // Without short-lived records, the epoch does not advance, which avoids scanning the disk for them.
        if (shortLived.Count + swept.ShortLivedLeft > 0)
            await AdvanceAsync(shortLived, swept.ShortLived, swept.ShortLivedLeft);
        return true;
    }

    private static Task AdvanceAsync(LedgerClient ledger, KeyLedger atSweep, long left) => ledger.IsPeriodOver
        ? ledger.AdvanceAsync(atSweep.Period, left + Math.Max(0, ledger.Known.Count - atSweep.Count))
        : Task.CompletedTask;

    private async Task SweepPageAsync(Sweep sweep)
    {
        var isKeyRecord = sweep.Kind is KeyRecordStateMachine.KindName;
        (var page, sweep.After) = _store.List(sweep.Kind + "/", sweep.After, Page, static (key, state) => (Key: key, State: state));
        List<Task> removals = [];
        foreach (var (key, state) in page.Where(record => record.State.Exists))
        {
            var (request, period) = isKeyRecord ? Of(KeyRecord.Decode(state.Content)) : Of(TransactionResult.Decode(state.Content));
            if (sweep.Keeps(KeyedRequest.EpochOf(request), period))
                continue;
            var remove = isKeyRecord ? KeyRecordStateMachine.Remove(period) : TransactionResultStateMachine.Remove(period);
            removals.Add(_keyStore.RemoveAsync(key, remove));
        }

        await Task.WhenAll(removals);
        if (sweep.After is null)
            (sweep.Kind, sweep.IsDone) = (TransactionResultStateMachine.KindName, !isKeyRecord);
        if (sweep.IsDone)
            _log.Debug("{Keys} idempotency records and {ShortLived} short-lived ones are left", sweep.KeysLeft, sweep.ShortLivedLeft);
        else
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

        public bool IsDone { get; set; }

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
