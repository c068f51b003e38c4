using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>A plan for transactions that commit together. Each sees the writes of those before it.</summary>
/// <param name="Answers">Each transaction's reply if the group commits. Null for one that must run alone.</param>
/// <param name="Draft">The registers as read, with the combined writes and the idempotency records.</param>
/// <param name="Writers">The number of transactions that write.</param>
internal sealed record GroupPlan(IReadOnlyList<TransactionAnswer?> Answers, TransactionDraft Draft, int Writers)
{
    /// <summary>Plans the transactions in order.</summary>
    /// <param name="members">The transactions.</param>
    /// <param name="shared">The registers that all of them use.</param>
    /// <param name="freeRecords">The idempotency records that are absent and may be written.</param>
    /// <param name="period">The period to put in new records.</param>
    public static GroupPlan Of(
        IReadOnlyList<GroupMember> members,
        IReadOnlyDictionary<string, RegisterState> shared,
        IReadOnlyDictionary<string, RegisterState> freeRecords,
        long period)
    {
        var isolation = members[0].Request.Isolation;
        var voters = new Dictionary<string, RegisterState>(shared, StringComparer.Ordinal);
        var combined = new TransactionDraft(voters, isolation);
        var answers = new TransactionAnswer?[members.Count];
        var current = shared;
        var writers = 0;
        foreach (var (position, member) in members.Index())
        {
            var draft = new TransactionDraft(current, isolation);
            var answer = TransactionPlan.Execute(member.Request, draft);
            var writes = answer.Outcome == OutcomeKind.Done ? draft.Writes.Count : 0;

            // Every register's version rises by one per writing transaction, so one that writes only some of them must run alone.
            if (writes > 0 && writes < shared.Count)
                continue;
            if (member.Keyed is { } keyed && !TryRecord(keyed, answer))
                continue;
            answers[position] = answer;
            if (writes == 0)
                continue;
            foreach (var (key, write) in draft.Writes)
                combined.Write(key, write);
            current = draft.After();
            writers++;
        }

        return new GroupPlan(answers, combined, writers);

        bool TryRecord(IdempotentTransaction keyed, TransactionAnswer answer)
        {
            var isRepeatedInGroup = voters.ContainsKey(keyed.Key);
            if (isRepeatedInGroup || !freeRecords.TryGetValue(keyed.Key, out var absent))
                return false;

            var record = keyed.EncodeRecord(answer, period);
            if (record.Length > RegisterState.MaxContentBytes)
                return false;

            voters.Add(keyed.Key, absent);
            combined.Write(keyed.Key, new PlannedWrite(Exists: true, record));
            return true;
        }
    }
}

/// <summary>One transaction of a group.</summary>
/// <param name="Request">The transaction.</param>
/// <param name="Keyed">Its idempotency key, if that has a register of its own.</param>
internal sealed record GroupMember(TransactionRequest Request, IdempotentTransaction? Keyed)
{
    /// <summary>Whether <see cref="AcknowledgedPuts"/> plans it.</summary>
    public bool IsAcknowledged => Keyed is null && Request.Name is not null;
}
