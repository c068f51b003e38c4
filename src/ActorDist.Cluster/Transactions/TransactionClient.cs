using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Coordinates transactions: reads the registers, plans the writes, and asks the registers to vote in parallel. It replies once all have
/// voted yes. The writes are applied afterwards, and any node can complete that step.
/// </summary>
internal sealed class TransactionClient(
    TransactionReads reads,
    TransactionVotes votes,
    TransactionWatch watch,
    CommitClock clock,
    PlainSteps plain,
    GroupCommit groups,
    StripedKeyLocks turns,
    WritePriority way,
    IdempotencyStore book,
    NodeDirectory directory,
    RegisterSettings settings) : ITransactions
{
    /// <summary>The reply after a timeout.</summary>
    public static readonly TransactionAnswer Late = TransactionAnswer.Failed("the transaction timed out after repeated conflicts; nothing was done. Try again");

    /// <summary>The reply if some registers' votes could not be determined.</summary>
    public static readonly TransactionAnswer Unknown = new(
        OutcomeKind.Unknown, false, [], "no majority of the replicas confirmed the outcome; it may have been done");

    /// <summary>Lets transactions that span several requests claim their registers.</summary>
    public WritePriority Way => way;

    /// <summary>The reply if the registers could not be read. With an idempotency key, an earlier attempt may have committed.</summary>
    public static TransactionAnswer NotRead(string? error, IdempotentTransaction? named) =>
        TransactionAnswer.Failed(named is null ? $"{error}; nothing was done" : $"{error}");

    /// <inheritdoc/>
    public async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
        // Raise the isolation level if an earlier read must stay unchanged, because only an atomic commit can guarantee that.
        if (request is { Isolation: Isolation.None, Name: null } && request.Reads.Any(read => read.IsHeld))
            request = request with { Isolation = Isolation.ReadCommitted };
        var keys = TransactionKeys.Of(request);
        if (request.Success.Concat(request.Failure).FirstOrDefault(step => step.Value.Length > RegisterState.MaxContentBytes) is { } large)
        {
            return TransactionAnswer.Failed(
                $"the value for '{large.Key}' has {large.Value.Length} bytes, the limit is {RegisterState.MaxContentBytes}; nothing was done", TransactionRefusal.TooLarge);
        }

        if (request.Timestamp?.ClockBound is { } bound && (bound < TimeSpan.Zero || bound > CommitTimestamp.MostBound))
            throw new FormatException($"the clock bound must be 0 to {CommitTimestamp.MostBound.TotalMilliseconds:0} ms; it is {bound.TotalMilliseconds:0.###} ms");
        if (request.Isolation == Isolation.None || PlainSteps.IsOneChange(request) && !request.IsUnderWay)
            return await plain.ExecuteAsync(request);
        var named = request.Name is { } name ? new IdempotentTransaction(request, name) : null;
        var answer = await CoordinateAsync(request, keys, named);
        return named?.Conclude(answer) ?? answer;
    }

    private async Task<TransactionAnswer> CoordinateAsync(TransactionRequest request, TransactionKeys keys, IdempotentTransaction? named)
    {
        if (directory.Nodes.FirstOrDefault(node => node.RegisterFormat < RegisterState.NewestFormat) is { } old)
            return TransactionAnswer.Failed($"{old.Name} runs a version without transactions; upgrade it first. Nothing was done");
        using var contender = new Contender(way, keys.All, settings.OperationTimeout);
        if (keys.Changed.Count > 0 && !request.IsUnderWay)
            await way.GiveAsync(keys.All);
        if (groups.MayJoin(request, keys) && await groups.ExecuteAsync(new GroupMember(request, named), keys, contender) is { } together)
            return together;

        // Serialize local transactions on the same registers to reduce conflicts. A read-only transaction blocks no others, so it takes
        // these locks only after a conflict.
        using var turn = turns.Of((request.Isolation.ReadsOneMoment() ? keys.All : keys.Changed).Select(key => key.Text));
        if (keys.Changed.Count > 0)
            await turn.TakeAsync();
        return await turn.RepeatAsync(contender, () => TryAsync(request, keys, named, turn, contender)) ?? Late;
    }

    /// <inheritdoc/>
    public async Task<TransactionAnswer?> FindAsync(string name)
    {
        var key = TransactionResultStateMachine.KeyOf(name);
        using var contender = new Contender(way, [key], settings.OperationTimeout);
        var (read, _, error) = await reads.ReadAsync([key], contender);
        if (read is null)
            return Unknown with { Error = $"whether '{name}' was done is not known: {error}" };
        return read[key.Text] is { Exists: true } standing
            && TransactionAnswerEncoding.DecodeAnswer(TransactionResult.Decode(standing.Content).Answer) is { Outcome: OutcomeKind.Done } done
            ? done
            : null;
    }

    /// <inheritdoc/>
    public Task ChangedAsync(IReadOnlyCollection<TransactionRead> known, CancellationToken cancellation) => watch.ChangedAsync(known, cancellation);

    /// <summary>Makes one attempt. Returns null, with no effect, after a conflict.</summary>
    private async Task<TransactionAnswer?> TryAsync(
        TransactionRequest request, TransactionKeys keys, IdempotentTransaction? named, KeyTurn turn, Contender contender)
    {
        var mayBePast = request.Isolation.MayReadThePast() && keys.Changed.Count == 0 && request.Reads.Count == 0;
        if (mayBePast && reads.Past(keys.All) is { } past)
            return TransactionPlan.Execute(request, new TransactionDraft(past));
        var (read, isOfOneMoment, error) = await reads.ReadAsync(keys.All, contender, key => request.Isolation.SeesPlans() && !keys.Changed.Contains(key));
        if (read is null)
            return NotRead(error, named);
        if (named?.Recall(read[named.Key]) is { } recalled)
            return recalled;
        if (named is not null && await book.RefusalAsync(named.Fingerprint) is { } refusal)
            return TransactionAnswer.Failed(refusal);
        if (keys.Expected.FirstOrDefault(one => VersionOf(read[TransactionPlan.Key(one.Key).Text]) != one.Version) is { } changed)
        {
            reads.Forget(read.Keys);
            return TransactionAnswer.Failed(
                $"'{changed.Key}' has changed since it was read at version {changed.Version}; nothing was done. Read again", TransactionRefusal.Changed) with
            {
                ChangedKey = changed.Key,
            };
        }

        var draft = new TransactionDraft(read, request.Isolation);
        foreach (var held in request.Reads.Where(one => one.IsHeld))
            draft.Hold(TransactionPlan.Key(held.Key).Text);
        var answer = TransactionPlan.Execute(request, draft) with { Memo = request.Memo };
        if (answer.Outcome == OutcomeKind.Done && request.Timestamp is { } timestamp && keys.Changed.Count > 0)
            answer = answer with { Timestamp = await clock.StampAsync(timestamp) };
        var period = named is null ? 0 : await book.PeriodAsync();
        if (period < 0)
            return TransactionAnswer.Failed("no majority of the replicas answers; nothing was done");
        var record = named?.Record(answer, period);
        if (answer.Outcome == OutcomeKind.Done && TooLarge(draft.Bytes, record?.Length ?? 0) is { } tooLarge)
            answer = TransactionAnswer.Failed(tooLarge, TransactionRefusal.TooLarge);
        if (answer.Outcome != OutcomeKind.Done)
        {
            // Record the rejection too, or a retry could succeed after it. Requests with a memo are exempt, because their steps vary
            // between runs.
            if (named is null || request.Memo is not null)
                return answer;
            (draft, record) = (new TransactionDraft(read, request.Isolation), named.Record(answer, period));
        }

        if (named is not null)
            draft.Write(named.Key, new PlannedWrite(Exists: true, record));
        var participants = draft.Writes.Count == 0 ? [] : draft.Participants;

        // The vote validates the reads of participating registers. The others need a second read.
        if (request.Isolation.ReadsOneMoment() && !isOfOneMoment && !await reads.AreUnchangedAsync(read, participants.Select(one => one.Key).ToHashSet(StringComparer.Ordinal), contender))
            return null;
        if (participants.Count > 0)
            return await CommitAsync(named, participants, draft, turn, answer);
        if (mayBePast)
            reads.Remember(keys.All, read);
        return answer;
    }

    private async Task<TransactionAnswer?> CommitAsync(
        IdempotentTransaction? named, IReadOnlyList<Participant> participants, TransactionDraft draft, KeyTurn turn,
        TransactionAnswer answer)
    {
        var ended = await votes.CommitAsync(participants, draft.Writes, turn);
        reads.Forget(draft.Writes.Keys);
        if (ended == OutcomeKind.Done && named is not null)
            book.Count(named.Fingerprint);
        return ended switch
        {
            OutcomeKind.Done => answer,
            OutcomeKind.Failed => null,
            _ => Unknown,
        };
    }

    private static long VersionOf(RegisterState state) => state.Exists ? state.Version : 0;

    private static string? TooLarge(int written, int record) =>
        record > RegisterState.MaxContentBytes ? $"the answer has {record} bytes, too many to store for a named transaction"
        : written + record > TransactionPlan.MaxBytes ? $"it writes {written + record} bytes; the limit is {TransactionPlan.MaxBytes}"
        : null;
}
