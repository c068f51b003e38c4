using System.Diagnostics;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>This node's view of one <see cref="KeyLedger"/>: the current period and the number of records.</summary>
internal sealed class LedgerClient(ConsensusClient registers, RegisterKey key, TimeSpan periodLength)
{
    private readonly Lock _lock = new();
    private volatile View _view = new(new KeyLedger(-1, 0), 0, Stopwatch.GetTimestamp());
    private long _unreported;

    /// <summary>The ledger as it was read last. Its period is -1 before the first read.</summary>
    public KeyLedger Known => _view.Ledger;

    /// <summary>The approximate number of records in the cluster.</summary>
    public long Count => Known.Count + Interlocked.Read(ref _unreported);

    /// <summary>For how long this node has seen the known period.</summary>
    public TimeSpan PeriodAge => Stopwatch.GetElapsedTime(_view.PeriodSeenAt);

    public bool IsPeriodOver => PeriodAge >= periodLength;

    /// <summary>The known period if it is at most one behind the ledger, else null.</summary>
    public long? RecentPeriod =>
        _view is { Ledger.Period: >= 0 } view && Stopwatch.GetElapsedTime(view.AskedAt) < periodLength ? view.Ledger.Period : null;

    public void Wrote(int records) => Interlocked.Add(ref _unreported, records);

    /// <summary>A period that is at most one behind the ledger, or -1 if no quorum answered.</summary>
    public async Task<long> PeriodAsync() => RecentPeriod ?? await LearnAsync();

    /// <summary>Reports the records written here and reads the ledger.</summary>
    /// <returns>The period, or -1 if no quorum answered.</returns>
    public async Task<long> LearnAsync()
    {
        var written = Interlocked.Exchange(ref _unreported, 0);
        var period = await (written == 0
            ? ExecuteAsync(KeyLedgerStateMachine.Get(), new OperationOptions(ReadMode.Linearizable))
            : ExecuteAsync(KeyLedgerStateMachine.Add(written), default));
        if (period < 0)
            Interlocked.Add(ref _unreported, written);
        return period;
    }

    /// <summary>Ends a period and sets the count, unless another node has ended it.</summary>
    public Task AdvanceAsync(long from, long count) => ExecuteAsync(KeyLedgerStateMachine.Advance(from, count), default);

    private async Task<long> ExecuteAsync(byte[] command, OperationOptions options)
    {
        var askedAt = Stopwatch.GetTimestamp();
        var outcome = (await registers.ExecuteAsync(key, command, options)).Outcome;
        if (outcome.Kind != OutcomeKind.Done)
            return -1;
        var ledger = KeyLedger.Decode(outcome.Reply.Span);
        lock (_lock)
        {
            if (ledger.Period >= Known.Period)
                _view = new View(ledger, askedAt, ledger.Period == Known.Period ? _view.PeriodSeenAt : Stopwatch.GetTimestamp());
            return Known.Period;
        }
    }

    private sealed record View(KeyLedger Ledger, long AskedAt, long PeriodSeenAt);
}
