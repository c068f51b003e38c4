using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>Reads and writes idempotency records, and decides for every kind of keyed request whether a new key is admitted.</summary>
internal sealed class IdempotencyStore(
    ConsensusClient registers, RegisterSettings settings, AcknowledgedKeys acknowledged, KeySpellings spellings, RecordSpace space)
{
    /// <summary>The reason that a lookup of a key's spelling failed.</summary>
    public const string NoMajority = "no majority of the replicas answered";

    public AcknowledgedKeys Acknowledged => acknowledged;

    /// <summary>Tracks the age and count of user-supplied keys.</summary>
    public LedgerClient Keys { get; } = new(registers, KeyLedgerStateMachine.Key, settings.Idempotency.Period);

    /// <summary>Tracks the age and count of short-lived keys. Its period is their epoch.</summary>
    public LedgerClient ShortLivedKeys { get; } =
        new(registers, new RegisterKey(KeyLedgerStateMachine.KindName, "short-lived"), settings.Idempotency.Epoch);

    /// <summary>The epoch for new short-lived keys, or null if it is not known.</summary>
    public long? Epoch => ShortLivedKeys.RecentPeriod;

    public RecordSpace Space => space;

    /// <summary>The limit for the records of user-supplied keys, or null if there is none.</summary>
    public KeyLimit? Limit => KeyLimit.Of(settings.Idempotency, Keys.Count, space.SpareBytes);

    /// <summary>Whether new user-supplied keys are rejected.</summary>
    public bool IsFull => Keys.Count >= Limit?.Records;

    /// <summary>The error for an attempt that could not find out whether its key was used before.</summary>
    public static string NotLookedUp(string? reason) =>
        $"could not check whether an earlier attempt succeeded ({reason}); retry with the same idempotency key";

    /// <summary>Why a request with this fingerprint cannot get a record, or null if it can.</summary>
    public string? NoRoomFor(ulong request)
    {
        if (KeyedRequest.EpochOf(request) is not null || Limit is not { } limit || Keys.Count < limit.Records)
            return null;
        return $"the cluster has reached its limit of {limit.Records} idempotency keys, so nothing was done. Keys expire "
            + $"after {settings.Idempotency.Remember.TotalHours:0.##} h. Wait, or {limit.Remedy}";
    }

    /// <summary>Why a request whose record was not found must still not run, or null if it may. Call it after the lookup.</summary>
    public async ValueTask<string?> ExpiredAsync(ulong request)
    {
        if (KeyedRequest.EpochOf(request) is not { } epoch)
            return null;
        var now = await ShortLivedKeys.PeriodAsync();
        return now < 0 ? NotLookedUp(NoMajority)
            : now < epoch + GeneratedKey.Epochs && epoch <= now + 1 ? null
            : $"the short-lived idempotency key of epoch {epoch} is not valid in epoch {now}; this attempt did nothing";
    }

    /// <summary>Returns the reason that a new idempotency record cannot be written (limit reached or key expired), or null.</summary>
    public async ValueTask<string?> RefusalAsync(ulong request) => NoRoomFor(request) ?? await ExpiredAsync(request);

    /// <summary>Looks up a receipt with a linearizable read.</summary>
    public async Task<(KeyRecord? KeyRecord, Outcome Outcome)> FindAsync(OpId operation)
    {
        var outcome = (await registers.ExecuteAsync(
            KeyRecordStateMachine.KeyOf(operation), KeyRecordStateMachine.Get(), new OperationOptions(ReadMode.Linearizable))).Outcome;
        return (outcome.Kind != OutcomeKind.Done || outcome.Reply.IsEmpty ? null : KeyRecord.Decode(outcome.Reply), outcome);
    }

    /// <summary>The stored spelling of a key whose record is always a receipt, or null if it cannot be looked up.</summary>
    public ValueTask<string?> SpellingOfReceiptAsync(string scope, string key) =>
        spellings.ResolveAsync(key, spelling => HasReceiptAsync(IdempotentOperations.Identity(scope, spelling)));

    /// <summary>The stored spelling of a register command's key, or null if it cannot be looked up.</summary>
    public ValueTask<string?> SpellingInAsync(RegisterKey register, string key) => spellings.ResolveAsync(key, async spelling =>
    {
        // A record leaves its register only after its receipt is written, so the register is read first.
        var id = IdempotentOperations.Identity(register.Text, spelling);
        if (await registers.InspectAsync(register) is not { } state)
            return null;
        if (Array.Exists(state.Operations.ToArray(), record => record.Id == id))
            return true;
        return await HasReceiptAsync(id);
    });

    /// <summary>The stored spelling of a key that names its own register, or null if it cannot be looked up.</summary>
    public ValueTask<string?> SpellingOfRegisterAsync(Func<string, RegisterKey> registerOf, string key) =>
        spellings.ResolveAsync(key, async spelling =>
        {
            if (await registers.InspectAsync(registerOf(spelling)) is not { } state)
                return null;

            // A transaction that is committed but not yet applied has only its lock there.
            return state.Exists || state.Locks is { IsLocked: true };
        });

    /// <summary>Reads all that a register needs to know about a key whose record it may have lost.</summary>
    /// <returns>The receipt, or else an error, or else the attempt of an acknowledged key with the collected horizon.</returns>
    public async Task<(KeyRecord? KeyRecord, string? Error, CallAttempt? Attempt)> LookUpAsync(OpId operation, CallAttempt? attempt)
    {
        var finding = FindAsync(operation);
        var withHorizon = attempt is null ? null : await acknowledged.WithCollectedHorizonAsync(attempt);
        var (receipt, outcome) = await finding;
        if (outcome.Kind != OutcomeKind.Done)
            return (null, NotLookedUp(outcome.Reason), null);
        if (attempt is not null && withHorizon is null)
            return (receipt, NotLookedUp(NoMajority), null);
        return (receipt, null, withHorizon);
    }

    /// <summary>Writes the receipts of operations, as far as the limit allows.</summary>
    /// <returns>The operations that now have a receipt.</returns>
    public async Task<OpId[]> WriteAsync(IReadOnlyCollection<OperationRecord> operations)
    {
        var admitted = operations.Where(operation => NoRoomFor(operation.Settled) is null).ToList();
        if (await PeriodAsync() is var period && period < 0)
            return [];
        var answers = await Task.WhenAll(admitted.Select(operation => registers.ExecuteAsync(
            KeyRecordStateMachine.KeyOf(operation.Id),
            KeyRecordStateMachine.Write(new KeyRecord(operation.Settled, operation.Version, operation.Reply, period)),
            new OperationOptions(ProposeHere: true))));
        admitted.ForEach(operation => Count(operation.Settled));
        return [.. admitted.Where((_, i) => answers[i].Outcome.Kind == OutcomeKind.Done).Select(operation => operation.Id)];
    }

    /// <summary>Counts a record that was written for a request with this fingerprint.</summary>
    public void Count(ulong request) => (KeyedRequest.EpochOf(request) is null ? Keys : ShortLivedKeys).Wrote(1);

    /// <inheritdoc cref="LedgerClient.PeriodAsync"/>
    public Task<long> PeriodAsync() => Keys.PeriodAsync();

    /// <inheritdoc cref="LedgerClient.LearnAsync"/>
    public Task<long> LearnAsync() => Keys.LearnAsync();

    /// <inheritdoc cref="LedgerClient.AdvanceAsync"/>
    public Task AdvanceAsync(long from, long count) => Keys.AdvanceAsync(from, count);

    /// <summary>Removes a receipt or a stored transaction result, using the given command.</summary>
    public Task RemoveAsync(RegisterKey receipt, byte[] remove) => registers.ExecuteAsync(receipt, remove, new OperationOptions(ProposeHere: true));

    private async Task<bool?> HasReceiptAsync(OpId operation)
    {
        var (receipt, outcome) = await FindAsync(operation);
        return outcome.Kind == OutcomeKind.Done ? receipt is not null : null;
    }
}
