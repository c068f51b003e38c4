using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Group commit (DeWitt et al., "Implementation Techniques for Main Memory Database Systems", 1984). Local transactions that are queued for
/// the same registers commit as one. The registers vote once for the group, so many clients on a few hot keys cost about as much as one.
/// </summary>
internal sealed class GroupCommit(TransactionReads reads, TransactionVotes votes, StripedKeyLocks turns, NodeDirectory directory)
{
    private const int Most = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Group> _gathering = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether a transaction can join a group. It must have no idempotency key, timestamp or earlier reads, and a write step for each of
    /// its registers.
    /// </summary>
    public bool MayJoin(TransactionRequest request, TransactionKeys keys) =>
        request is { Name: null, Timestamp: null, Reads.Count: 0 }
        && !request.Isolation.SeesPlans()
        && keys.Changed.Count == keys.All.Count
        && directory.AllSpeak(NodeDescription.WireOfGroupCommit);

    /// <summary>Executes a transaction with others on the same registers. Returns null, with no effect, if it must run alone.</summary>
    public async Task<TransactionAnswer?> ExecuteAsync(TransactionRequest request, TransactionKeys keys, Contender contender)
    {
        var (name, seat) = ($"{request.Isolation}\n{string.Join('\n', keys.All)}", 0);
        Group? group;
        lock (_lock)
        {
            if (!_gathering.TryGetValue(name, out group) || group.Requests.Count >= Most)
                _gathering[name] = group = new Group();
            seat = group.Requests.Count;
            group.Requests.Add(request);
        }

        if (seat == 0)
            group.Answers.SetResult(LeadAsync(name, group, keys, contender));
        return (await await group.Answers.Task)[seat];
    }

    private async Task<IReadOnlyList<TransactionAnswer?>> LeadAsync(string name, Group group, TransactionKeys keys, Contender contender)
    {
        using var turn = turns.Of(keys.All.Select(key => key.Text));
        await turn.TakeAsync();
        TransactionRequest[] requests;
        lock (_lock)
        {
            if (_gathering.GetValueOrDefault(name) == group)
                _gathering.Remove(name);
            requests = [.. group.Requests];
        }

        return await turn.RepeatAsync(contender, () => TryAsync(requests, keys, turn, contender)) ?? All(requests, TransactionClient.Late);
    }

    /// <summary>Makes one attempt. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> TryAsync(TransactionRequest[] requests, TransactionKeys keys, KeyTurn turn, Contender contender)
    {
        // Try the locally known states first, which saves the read round. They are nearly always current, and the vote validates them.
        if (!turn.IsContended && directory.AllSpeak(NodeDescription.WireOfFirstVotes) && await reads.KnownAsync(keys.All) is { } known
            && GroupPlan.Of(requests, known) is { } hasty && hasty.Count == requests.Length
            && await CommitAsync(requests, hasty, turn) is { } answers)
        {
            return answers;
        }

        var (read, _, error) = await reads.ReadAsync(keys.All, contender);
        return read is null ? All(requests, TransactionAnswer.Failed($"{error}; nothing was done")) : await CommitAsync(requests, GroupPlan.Of(requests, read), turn);
    }

    /// <summary>Commits a plan. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> CommitAsync(TransactionRequest[] requests, GroupPlan plan, KeyTurn turn)
    {
        if (plan.Count == 0 || plan.Draft.Bytes > TransactionPlan.MaxBytes)
            return All(requests, answer: null);
        var ended = await votes.CommitAsync(plan.Draft.Participants, plan.Draft.Writes, turn, plan.Count);
        reads.Forget(plan.Draft.Writes.Keys);
        return ended switch
        {
            OutcomeKind.Done => plan.Answers,
            OutcomeKind.Failed => null,
            _ => All(requests, TransactionClient.Unknown),
        };
    }

    private static TransactionAnswer?[] All(TransactionRequest[] requests, TransactionAnswer? answer) => [.. requests.Select(_ => answer)];

    /// <summary>A batch of transactions. The first request runs it, and the batch closes once that request gets its turn.</summary>
    private sealed class Group
    {
        public List<TransactionRequest> Requests { get; } = [];

        public TaskCompletionSource<Task<IReadOnlyList<TransactionAnswer?>>> Answers { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
