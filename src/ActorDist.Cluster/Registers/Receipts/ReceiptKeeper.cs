using System.Diagnostics;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;
using ActorDist.Core.Transactions;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>
/// Moves what registers remember of named operations into receipts, before they need the room. On the node of the first replica it also sees
/// periods pass, and removes receipts whose time is over.
/// </summary>
internal sealed class ReceiptKeeper : ReceiveActor, IWithTimers
{
    public const string Name = "receipts";

    private const int Page = 1000;

    /// <summary>A receipt is written in a period that has begun, by a node that may not have heard of the last one's end.</summary>
    private const int Slack = 2;

    private static readonly TimeSpan LongestInterval = TimeSpan.FromSeconds(10);
    private readonly HashSet<RegisterKey> _underWay = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReceiptBook _book;
    private readonly ReplicaEngine _engine;
    private readonly AcceptorStore _store;
    private readonly EngineOptions _options;
    private (long Period, long Since) _seen = (-1, 0);

    /// <summary>Made by <see cref="Props"/>.</summary>
    public ReceiptKeeper(ReceiptBook book, ReplicaEngine engine, AcceptorStore store, EngineOptions options)
    {
        (_book, _engine, _store, _options) = (book, engine, store, options);
        Receive<Offer>(offer =>
        {
            if (_underWay.Add(offer.Key))
                _ = MoveAsync(offer).PipeTo(Self, Self, () => new Moved(offer.Key), e => new Moved(offer.Key, e));
        });
        Receive<Moved>(moved =>
        {
            _underWay.Remove(moved.Key);
            if (moved.Failure is { } failure)
                _log.Warning(failure, "Receipts of {Register} were not written; it goes on when the register is changed again", moved.Key);
        });
        ReceiveAsync<Tick>(_ => LookAsync());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Period => _options.Settings.Idempotency.Period;

    /// <summary>The actor's props.</summary>
    public static Props Props(ReceiptBook book, ReplicaEngine engine, AcceptorStore store, EngineOptions options) =>
        Akka.Actor.Props.Create(() => new ReceiptKeeper(book, engine, store, options));

    /// <inheritdoc />
    protected override void PreStart() =>
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Period < LongestInterval ? Period : LongestInterval);

    private async Task MoveAsync(Offer offer)
    {
        if (!await _book.WriteAsync(offer.Operations))
            return;
        var deadline = (long)_options.Settings.OperationTimeout.TotalMilliseconds;
        await _engine.CallAsync((engine, now) => engine.Replica!.Submit(
            now,
            new RegisterRequest(offer.Key, RequestPurpose.Release, Command: null, now + deadline, Tag: null)
            {
                Receipted = [.. offer.Operations.Select(operation => operation.Id)],
            },
            engine.Outbox));
    }

    /// <summary>Lets time pass where it is this node's turn.</summary>
    private async Task LookAsync()
    {
        if (_engine.WaitingFor is not null || await _book.LearnAsync() is var period && period < 0)
            return;
        if (_engine.Replica?.Configuration is not { Epoch: > 0 } configuration || configuration.Members[0].Id != _options.Self)
        {
            _seen = (-1, 0);
            return;
        }

        if (_seen.Period != period)
        {
            _seen = (period, Stopwatch.GetTimestamp());
            return;
        }

        if (Stopwatch.GetElapsedTime(_seen.Since) < Period)
            return;
        var through = period + 1 - ReceiptSettings.Periods - Slack;
        var left = await SweepAsync(
            ReceiptStateMachine.KindName, through, state => Receipt.Decode(state.Content).Period, ReceiptStateMachine.Remove(through));
        left += await SweepAsync(
            TransactionResultStateMachine.KindName, through, state => TransactionResult.Decode(state.Content).Period, TransactionResultStateMachine.Remove(through));
        await _book.AdvanceAsync(period, left);
    }

    /// <summary>Removes the receipts of a period and of those before it.</summary>
    /// <returns>How many are left.</returns>
    private async Task<long> SweepAsync(string kind, long through, Func<RegisterState, long> periodOf, byte[] remove)
    {
        var left = 0L;
        RegisterKey? after = null;
        while (true)
        {
            (var page, after) = _store.List(
                kind + "/",
                after,
                Page,
                (key, state) => (Key: key, Period: state.Exists ? periodOf(state) : -1));
            var standing = page.Where(receipt => receipt.Period >= 0).ToList();
            var over = standing.Where(receipt => receipt.Period <= through).ToList();
            left += standing.Count - over.Count;
            await Task.WhenAll(over.Select(receipt => _book.RemoveAsync(receipt.Key, remove)));
            if (after is null)
                return left;
        }
    }

    /// <summary>A register whose named operations are to have receipts.</summary>
    internal sealed record Offer(RegisterKey Key, IReadOnlyList<OperationRecord> Operations) : INoSerializationVerificationNeeded;

    private sealed record Moved(RegisterKey Key, Exception? Failure = null) : INoSerializationVerificationNeeded;

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
