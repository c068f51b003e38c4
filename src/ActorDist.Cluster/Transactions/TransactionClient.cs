using System.Diagnostics;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Coordinates transactions: reads the registers, plans the writes, and asks the registers to vote in parallel. It replies once all have
/// voted yes. The writes are applied afterwards, and any node can complete that step. See docs/internals/transaction-commit.md.
/// </summary>
internal sealed class TransactionClient(
    TransactionReads reads,
    TransactionVotes votes,
    TransactionWatch watch,
    CommitClock clock,
    PlainSteps plainSteps,
    GroupCommit groupCommit,
    StripedKeyLocks keyLocks,
    WritePriority priority,
    IdempotencyStore idempotency,
    RegisterSettings settings) : ITransactions
{
    /// <summary>The reply if every attempt until the deadline lost a conflict.</summary>
    public static readonly TransactionAnswer TimedOut =
        TransactionAnswer.Failed("the transaction timed out after repeated conflicts; nothing was done. Try again");

    /// <summary>The reply if some registers' votes could not be determined.</summary>
    public static readonly TransactionAnswer Unknown = new(
        OutcomeKind.Unknown, false, [], "no majority of the replicas confirmed the outcome; it may have been done");

    /// <summary>Lets transactions that span several requests claim their registers.</summary>
    public WritePriority Priority => priority;

    /// <summary>The reply if the registers could not be read. With an idempotency key, an earlier attempt may have committed.</summary>
    public static TransactionAnswer ReadFailed(string? error, IdempotentTransaction? keyed) =>
        TransactionAnswer.Failed(keyed is null ? $"{error}; nothing was done" : $"{error}");

    /// <inheritdoc/>
    public async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
        // Raise the isolation level if an earlier read must stay unchanged, because only an atomic commit can guarantee that.
        if (request is { Isolation: Isolation.None, Name: null } && request.Reads.Any(read => read.IsHeld))
            request = request with { Isolation = Isolation.ReadCommitted };

        if (request.Name is { } sent)
        {
            if (await SpellingAsync(sent) is not { } spelling)
                return NotLookedUp;
            request = request with { Name = spelling };
        }

        var keys = TransactionKeys.Of(request);
        if (RejectLargeValue(request) is { } rejection)
            return rejection;
        CheckClockBound(request);

        // A plain write waits for claims, and a retry would then wait for its own.
        var isPlainWrite = PlainSteps.IsSingleWrite(request) && !request.IsRetry;
        if (request.Isolation == Isolation.None || isPlainWrite)
            return await plainSteps.ExecuteAsync(request);

        if (AcknowledgedPuts.Covers(request))
            return await PutAcknowledgedAsync(request, keys);

        var keyed = request.Name is { } name ? new IdempotentTransaction(request, name) : null;
        var answer = await CoordinateAsync(request, keys, keyed);
        return keyed?.Conclude(answer) ?? answer;
    }

    /// <inheritdoc/>
    public async Task<TransactionAnswer?> FindAsync(string name)
    {
        // "Not found" could be false, because such a record may be in any register.
        if (AcknowledgedKey.Parse(name) is not null)
            throw new FormatException($"'{name}' is an acknowledged key. To learn its result, send the transaction again");

        if (await SpellingAsync(name) is not { } spelling)
            return NotLookedUp;

        var key = TransactionResultStateMachine.KeyOf(spelling);
        using var contender = new Contender(priority, [key], settings.OperationTimeout);
        var (states, _, error) = await reads.ReadAsync([key], contender);
        if (states is null)
            return Unknown with { Error = $"whether '{name}' was done is not known: {error}" };

        var record = states[key.Text];
        if (!record.Exists)
            return null;
        var answer = TransactionAnswerEncoding.DecodeAnswer(TransactionResult.Decode(record.Content).Answer);
        return answer.Outcome == OutcomeKind.Done ? answer : null;
    }

    /// <inheritdoc/>
    public Task ChangedAsync(IReadOnlyCollection<TransactionRead> known, CancellationToken cancellation) =>
        watch.ChangedAsync(known, cancellation);

    private static TransactionAnswer NotLookedUp => Unknown with { Error = IdempotencyStore.NotLookedUp(IdempotencyStore.NoMajority) };

    private ValueTask<string?> SpellingAsync(string name) => idempotency.SpellingOfRegisterAsync(TransactionResultStateMachine.KeyOf, name);

    private async Task<TransactionAnswer> PutAcknowledgedAsync(TransactionRequest request, TransactionKeys keys)
    {
        using var contender = new Contender(priority, keys.All, settings.OperationTimeout);
        if (!request.IsRetry)
            await priority.GiveAsync(keys.All);
        return await groupCommit.ExecuteAsync(new GroupMember(request, Keyed: null), keys, contender)
            ?? throw new UnreachableException("Puts within the size limit never have to run alone.");
    }

    private async Task<TransactionAnswer> CoordinateAsync(TransactionRequest request, TransactionKeys keys, IdempotentTransaction? keyed)
    {
        // New writers wait for operations that keep losing conflicts, which would otherwise starve.
        using var contender = new Contender(priority, keys.All, settings.OperationTimeout);
        if (keys.MayWrite && !request.IsRetry)
            await priority.GiveAsync(keys.All);

        if (groupCommit.MayJoin(request, keys))
        {
            var answer = await groupCommit.ExecuteAsync(new GroupMember(request, keyed), keys, contender);
            if (answer is not null)
                return answer;
        }

        // Serialize local transactions on the same registers to reduce conflicts. A read-only transaction blocks no others, so it takes
        // these locks only after a conflict.
        var conflicting = request.Isolation.ReadsOneMoment() ? keys.All : keys.Written;
        using var localLocks = keyLocks.For(conflicting.Select(key => key.Text));
        if (keys.MayWrite)
            await localLocks.AcquireAsync();
        return await localLocks.RetryAsync(contender, () => AttemptAsync(request, keys, keyed, localLocks, contender)) ?? TimedOut;
    }

    /// <summary>Reads, plans and commits once. Returns null, with no effect, after a conflict.</summary>
    private async Task<TransactionAnswer?> AttemptAsync(
        TransactionRequest request, TransactionKeys keys, IdempotentTransaction? keyed, LocalLocks localLocks, Contender contender)
    {
        var mayUseCache = request.Isolation.MayReadThePast() && !keys.MayWrite && request.Reads.Count == 0;
        if (mayUseCache && reads.CachedSnapshot(keys.All) is { } cached)
            return TransactionPlan.Execute(request, new TransactionDraft(cached));

        var (states, isSnapshot, error) = await reads.ReadAsync(
            keys.All, contender, seesUncommitted: key => request.Isolation.SeesPlans() && !keys.Written.Contains(key));
        if (states is null)
            return ReadFailed(error, keyed);

        // Look for an earlier commit first. Its own writes would fail the checks below, and the retry would be told "nothing was done".
        if (keyed?.FindEarlierAnswer(states[keyed.Key]) is { } earlier)
            return earlier;
        if (keyed is not null && await idempotency.RefusalAsync(keyed.Fingerprint) is { } refusal)
            return TransactionAnswer.Failed(refusal);
        var changed = RejectChangedRead(keys, states);
        if (keyed is { WasRejected: true })
            return changed ?? IdempotentTransaction.NeedsNewName;
        if (changed is not null)
        {
            reads.InvalidateSnapshots(states.Keys);
            if (keyed?.ToStore(changed, ReadsMayReturn(keys, states)) is not { } stored)
                return await HasNoCopyCommittedAsync(keyed, states, contender) ? changed : null;
            changed = stored;
        }

        var draft = NewDraft(request, states);
        var answer = changed ?? TransactionPlan.Execute(request, draft) with { Memo = request.Memo };
        if (answer.Outcome == OutcomeKind.Done && request.Timestamp is { } timestamp && keys.MayWrite)
            answer = answer with { Timestamp = await clock.TakeTimestampAsync(timestamp) };

        var period = keyed is null ? 0 : await idempotency.PeriodAsync();
        if (period < 0)
            return TransactionAnswer.Failed("no majority of the replicas answers; nothing was done");
        var record = keyed?.EncodeRecord(answer, period);
        if (answer.Outcome == OutcomeKind.Done && ExceededLimit(draft.Bytes, record?.Length ?? 0) is { } limit)
            answer = TransactionAnswer.Failed(limit, TransactionRefusal.TooLarge);

        if (answer.Outcome != OutcomeKind.Done)
        {
            // Record the rejection too, or a retry could succeed after it. Requests with a memo are exempt, because their steps vary
            // between runs.
            if (keyed is null || request.Memo is not null)
                return answer;
            draft = new TransactionDraft(states, request.Isolation);
            record = keyed.EncodeRecord(answer, period);
        }

        // The record commits with the writes, so a crash cannot leave one without the other.
        if (keyed is not null)
            draft.Write(keyed.Key, new PlannedWrite(Exists: true, record));
        var participants = draft.Writes.Count == 0 ? [] : draft.Participants;

        // The vote validates the reads of participating registers. The others need a second read.
        if (request.Isolation.ReadsOneMoment() && !isSnapshot)
        {
            var voting = participants.Select(participant => participant.Key).ToHashSet(StringComparer.Ordinal);
            if (!await reads.AreUnchangedAsync(states, except: voting, contender))
                return null;
        }

        if (participants.Count > 0)
            return await CommitAsync(keyed, participants, draft, localLocks, answer);
        if (mayUseCache)
            reads.CacheSnapshot(keys.All, states);
        return answer;
    }

    /// <summary>The registers are read in parallel, so a change may be that of a copy which committed after its record was read.</summary>
    private async Task<bool> HasNoCopyCommittedAsync(
        IdempotentTransaction? keyed, Dictionary<string, RegisterState> states, Contender contender)
    {
        if (keyed is null)
            return true;

        var others = states.Keys.Except([keyed.Key], StringComparer.Ordinal).ToHashSet(StringComparer.Ordinal);
        return await reads.AreUnchangedAsync(states, except: others, contender);
    }

    private async Task<TransactionAnswer?> CommitAsync(
        IdempotentTransaction? keyed,
        IReadOnlyList<Participant> participants,
        TransactionDraft draft,
        LocalLocks localLocks,
        TransactionAnswer answer)
    {
        var outcome = await votes.CommitAsync(participants, draft.Writes, localLocks);
        reads.InvalidateSnapshots(draft.Writes.Keys);
        if (outcome == OutcomeKind.Done && keyed is not null)
            idempotency.Count(keyed.Fingerprint);

        // Only a certain failure is retried. After an unknown outcome, another attempt could apply the writes twice.
        return outcome switch
        {
            OutcomeKind.Done => answer,
            OutcomeKind.Failed => null,
            _ => Unknown,
        };
    }

    private static TransactionDraft NewDraft(TransactionRequest request, Dictionary<string, RegisterState> states)
    {
        var draft = new TransactionDraft(states, request.Isolation);
        foreach (var held in request.Reads.Where(read => read.IsHeld))
            draft.Hold(TransactionPlan.Key(held.Key).Text);
        return draft;
    }

    private static TransactionAnswer? RejectLargeValue(TransactionRequest request)
    {
        var large = request.Success.Concat(request.Failure).FirstOrDefault(step => step.Value.Length > RegisterState.MaxContentBytes);
        if (large is null)
            return null;
        return TransactionAnswer.Failed(
            $"the value for '{large.Key}' has {large.Value.Length} bytes, the limit is {RegisterState.MaxContentBytes}; nothing was done",
            TransactionRefusal.TooLarge);
    }

    private static void CheckClockBound(TransactionRequest request)
    {
        if (request.Timestamp?.ClockBound is not { } bound)
            return;
        if (bound < TimeSpan.Zero || bound > CommitTimestamp.MostBound)
        {
            var max = CommitTimestamp.MostBound.TotalMilliseconds;
            throw new FormatException($"the clock bound must be 0 to {max:0} ms; it is {bound.TotalMilliseconds:0.###} ms");
        }
    }

    private static TransactionAnswer? RejectChangedRead(TransactionKeys keys, Dictionary<string, RegisterState> states)
    {
        var changed = keys.Expected.FirstOrDefault(read => VersionOf(states[TransactionPlan.Key(read.Key).Text]) != read.Version);
        if (changed is null)
            return null;
        var error = $"'{changed.Key}' has changed since it was read at version {changed.Version}; nothing was done. Read again";
        return TransactionAnswer.Failed(error, TransactionRefusal.Changed) with { ChangedKey = changed.Key };
    }

    /// <summary>A register never has the same version twice, but it can be absent again.</summary>
    private static bool ReadsMayReturn(TransactionKeys keys, Dictionary<string, RegisterState> states) =>
        keys.Expected.All(read => read.Version == 0 || read.Version >= VersionOf(states[TransactionPlan.Key(read.Key).Text]));

    private static long VersionOf(RegisterState state) => state.Exists ? state.Version : 0;

    private static string? ExceededLimit(int writtenBytes, int recordBytes)
    {
        if (recordBytes > RegisterState.MaxContentBytes)
            return $"the answer has {recordBytes} bytes, too many to store for a named transaction";
        if (writtenBytes > TransactionPlan.MaxBytes)
            return $"it writes {writtenBytes} bytes; the limit is {TransactionPlan.MaxBytes}";
        return null;
    }
}
