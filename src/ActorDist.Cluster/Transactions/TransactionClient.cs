using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.GivingWay;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Coordinates transactions: reads the registers, plans on what it read, and has all of them vote at once for the plan. It is answered when all have;
/// the rest follows behind the answer, and anybody can do it.
/// </summary>
internal sealed class TransactionClient(
    TransactionReads reads,
    TransactionVotes votes,
    TransactionWatch watch,
    CommitClock clock,
    PlainSteps plain,
    GroupCommit groups,
    KeyTurns turns,
    RightOfWay way,
    ReceiptBook book,
    NodeDirectory directory,
    RegisterSettings settings) : ITransactions
{
    /// <summary>The answer where the time is over.</summary>
    public static readonly TransactionAnswer Late = TransactionAnswer.Failed("the transaction timed out after repeated conflicts; nothing was done. Try again");

    /// <summary>The answer where too few registers said how they voted.</summary>
    public static readonly TransactionAnswer Unknown = new(
        OutcomeKind.Unknown, false, [], "no majority of the replicas confirmed the outcome; it may have been done");

    /// <summary>Takes the claims of transactions that are several requests.</summary>
    public RightOfWay Way => way;

    /// <inheritdoc/>
    public async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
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
        var named = request.Name is { } name ? new NamedTransaction(request, name) : null;
        var answer = await CoordinateAsync(request, keys, named);
        return named?.Conclude(answer) ?? answer;
    }

    private async Task<TransactionAnswer> CoordinateAsync(TransactionRequest request, TransactionKeys keys, NamedTransaction? named)
    {
        if (directory.Nodes.FirstOrDefault(node => node.RegisterFormat < RegisterState.NewestFormat) is { } old)
            return TransactionAnswer.Failed($"{old.Name} runs a version without transactions; upgrade it first. Nothing was done");
        using var contender = new Contender(way, keys.All, settings.OperationTimeout);
        if (keys.Changed.Count > 0 && !request.IsUnderWay)
            await way.GiveAsync(keys.All);
        if (groups.MayJoin(request, keys) && await groups.ExecuteAsync(request, keys, contender) is { } together)
            return together;

        // Those of this node that want the same registers go one after another, so that few are left to get in each other's way.
        // Who only reads gets in nobody's way, and takes a turn where others are always first.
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

    /// <summary>One attempt; null where another was first and nothing was done.</summary>
    private async Task<TransactionAnswer?> TryAsync(
        TransactionRequest request, TransactionKeys keys, NamedTransaction? named, KeyTurn turn, Contender contender)
    {
        var mayBePast = request.Isolation.MayReadThePast() && keys.Changed.Count == 0 && request.Reads.Count == 0;
        if (mayBePast && reads.Past(keys.All) is { } past)
            return TransactionPlan.Execute(request, new TransactionDraft(past));
        var (read, isOfOneMoment, error) = await reads.ReadAsync(keys.All, contender, key => request.Isolation.SeesPlans() && !keys.Changed.Contains(key));
        if (read is null)
            return TransactionAnswer.Failed(named is null ? $"{error}; nothing was done" : $"{error}");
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
            // A rejection is recorded too, or a retry could succeed after it. With a memo the steps differ from run to run.
            if (named is null || request.Memo is not null)
                return answer;
            (draft, record) = (new TransactionDraft(read, request.Isolation), named.Record(answer, period));
        }

        if (named is not null)
            draft.Write(named.Key, new PlannedWrite(Exists: true, record));
        var participants = draft.Writes.Count == 0 ? [] : draft.Participants;

        // Whoever votes is still as it was read. Of the others only another look tells.
        if (request.Isolation.ReadsOneMoment() && !isOfOneMoment && !await reads.AreUnchangedAsync(read, participants.Select(one => one.Key).ToHashSet(StringComparer.Ordinal), contender))
            return null;
        if (participants.Count > 0)
            return await CommitAsync(named, participants, draft, turn, answer);
        if (mayBePast)
            reads.Remember(keys.All, read);
        return answer;
    }

    private async Task<TransactionAnswer?> CommitAsync(
        NamedTransaction? named, IReadOnlyList<Participant> participants, TransactionDraft draft, KeyTurn turn, TransactionAnswer answer)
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
