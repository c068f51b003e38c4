using System.Collections.ObjectModel;
using System.Text;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Plans transactions that only put values and have an acknowledged key. Their results are recorded in their first register, so they need
/// no register of their own. A copy that commits raises that register's version, which fails the vote of any copy that did not see it.
/// </summary>
internal sealed class AcknowledgedPuts(IdempotencyStore idempotency, ArchiveCandidates archive, EngineOptions options)
{
    /// <summary>An upper bound on the encoded result of one put, without its key.</summary>
    private const int ResponseBytes = 24;

    /// <summary>
    /// Whether a request is planned here. This must depend on nothing but the request, so that every copy looks for the record in the same
    /// place. Any other transaction may end without a write to carry the record.
    /// </summary>
    public static bool Covers(TransactionRequest request)
    {
        if (request is not { Name: { } key, Compare.Count: 0, Failure.Count: 0, Reads.Count: 0, Timestamp: null, Memo: null })
            return false;
        var onlyPuts = request.Success.Count > 0 && request.Success.All(step => step.Kind == TransactionOperationKind.Put);
        if (!onlyPuts || request.Isolation.SeesPlans() || AcknowledgedKey.Parse(key) is null)
            return false;

        var replyBytes = request.Success.Sum(step => ResponseBytes + Encoding.UTF8.GetByteCount(step.Key));
        var writtenBytes = request.Success.Sum(step => (long)step.Value.Length);
        return replyBytes <= RegisterState.MaxReplyBytes && writtenBytes + replyBytes <= TransactionPlan.MaxBytes;
    }

    /// <summary>Plans the new calls, and answers the others. Returns null if the register has no space for records yet.</summary>
    /// <param name="members">Transactions with distinct keys, which all write the same registers.</param>
    /// <param name="first">The first of those registers.</param>
    /// <param name="states">Chosen states of the registers. They may be stale.</param>
    public async Task<GroupPlan?> PlanAsync(IReadOnlyList<GroupMember> members, RegisterKey first, Dictionary<string, RegisterState> states)
    {
        var state = states[first.Text];
        options.Clients.AdvanceClockTo((state.Calls?.Horizon ?? 0) + CallHistory.Lag);
        if (CallRecords.IsFull(state.Operations.Span))
        {
            archive.Chosen(first, state, options.Clients.Now);
            return null;
        }

        var checks = await Task.WhenAll(members.Select(member => CheckAsync(member.Request.Name!, first, state)));
        var answers = Array.ConvertAll(checks, check => check.Answer);
        int[] admitted = [.. Enumerable.Range(0, members.Count).Where(position => answers[position] is null)];
        if (admitted.Length == 0)
            return new GroupPlan(answers, new TransactionDraft(states), Writers: 0);

        var writers = Array.ConvertAll(admitted, position => members[position]);
        var plan = GroupPlan.Of(writers, states, ReadOnlyDictionary<string, RegisterState>.Empty, period: 0);
        List<PlannedRecord> records = [];
        foreach (var (position, answer) in admitted.Zip(plan.Answers))
        {
            answers[position] = answer;
            records.Add(checks[position].Record with { Reply = TransactionAnswerEncoding.Encode(answer!) });
        }

        plan.Draft.Write(first.Text, plan.Draft.Writes[first.Text] with { Records = records });
        return plan with { Answers = answers };
    }

    private async Task<Check> CheckAsync(string key, RegisterKey register, RegisterState state)
    {
        var id = IdempotentOperations.Identity($"{TransactionResultStateMachine.KindName} on {register.Text}", key);
        var record = new PlannedRecord(id, GeneratedKey.Fingerprint(key, default), idempotency.Acknowledged.AttemptOf(key)!, default);
        foreach (var stored in state.Operations.Span)
        {
            if (stored.Id == id)
                return new Check(record, TransactionAnswerEncoding.DecodeAnswer(stored.Reply));
        }

        var history = state.Calls ?? CallHistory.None;
        if (history.NeedsLookup(record.Attempt, state.Forgotten))
        {
            var lookup = await idempotency.LookUpAsync(id, record.Attempt);
            if (lookup.KeyRecord is { } receipt)
                return new Check(record, TransactionAnswerEncoding.DecodeAnswer(receipt.Reply));
            if ((lookup.Error ?? await idempotency.ExpiredAsync(record.Request)) is { } error)
                return new Check(record, TransactionAnswer.Failed(error));
            record = record with { Attempt = lookup.Attempt! };
        }

        return new Check(record, history.Refusal(record.Attempt, options.Clients.Now) switch
        {
            null => null,
            Evaluation.Outdated => TransactionAnswer.Failed(Outcome.OutdatedReason),
            _ => TransactionClient.Unknown with { Error = Outcome.SettledReason },
        });
    }

    /// <summary>A call's record without its reply, and its answer if it must not run.</summary>
    private sealed record Check(PlannedRecord Record, TransactionAnswer? Answer);
}
