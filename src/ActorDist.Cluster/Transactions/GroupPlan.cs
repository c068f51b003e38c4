using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>A plan for transactions that commit together. Each sees the writes of those before it.</summary>
/// <param name="Answers">Each transaction's reply if the group commits. Null for one that must run alone.</param>
/// <param name="Draft">The registers as read, with the combined writes.</param>
/// <param name="Count">The number of transactions that write.</param>
internal sealed record GroupPlan(IReadOnlyList<TransactionAnswer?> Answers, TransactionDraft Draft, int Count)
{
    /// <summary>Plans the transactions in order.</summary>
    public static GroupPlan Of(IReadOnlyList<TransactionRequest> requests, IReadOnlyDictionary<string, RegisterState> read)
    {
        var isolation = requests[0].Isolation;
        var (together, current, count) = (new TransactionDraft(read, isolation), read, 0);
        var answers = new TransactionAnswer?[requests.Count];
        for (var i = 0; i < answers.Length; i++)
        {
            var draft = new TransactionDraft(current, isolation);
            var answer = TransactionPlan.Execute(requests[i], draft);
            var writes = answer.Outcome == OutcomeKind.Done ? draft.Writes.Count : 0;

            // Every register's version rises by one per writing transaction, so one that writes only some of them must run alone.
            if (writes > 0 && writes < read.Count)
                continue;
            answers[i] = answer;
            if (writes == 0)
                continue;
            foreach (var (key, write) in draft.Writes)
                together.Write(key, write);
            (current, count) = (draft.After(), count + 1);
        }

        return new GroupPlan(answers, together, count);
    }
}
