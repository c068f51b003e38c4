using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.GivingWay;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Group commit (DeWitt and others, "Implementation Techniques for Main Memory Database Systems", 1984): transactions of this node that want the same
/// registers and wait for their turn become one. The registers vote once for all of them, so many clients at few registers cost as much as one.
/// </summary>
/// <param name="reads">Reads the registers.</param>
/// <param name="votes">Has them vote.</param>
/// <param name="turns">The turns of all transactions of this node.</param>
/// <param name="directory">Tells whether every node knows that several commit together.</param>
internal sealed class GroupCommit(TransactionReads reads, TransactionVotes votes, KeyTurns turns, NodeDirectory directory)
{
    private const int Most = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Group> _gathering = new(StringComparer.Ordinal);

    /// <summary>Whether a transaction may commit together with others: it has nothing of its own but its steps, and they may write all of its registers.</summary>
    public bool MayJoin(TransactionRequest request, TransactionKeys keys) =>
        request is { Name: null, Timestamp: null, Reads.Count: 0 }
        && !request.Isolation.SeesPlans()
        && keys.Changed.Count == keys.All.Count
        && directory.AllSpeak(NodeDescription.WireOfGroupCommit);

    /// <summary>Carries a transaction out with those that want the same; null where it must go alone, and nothing was done.</summary>
    /// <param name="request">The transaction.</param>
    /// <param name="keys">Its registers.</param>
    /// <param name="contender">Who tries, and for how long.</param>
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

    /// <summary>One attempt; null where another was first and nothing was done.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> TryAsync(TransactionRequest[] requests, TransactionKeys keys, KeyTurn turn, Contender contender)
    {
        // What this node knows is nearly always how things stand, and whoever votes compares: that saves the round in which the registers are read.
        if (!turn.IsContended && directory.AllSpeak(NodeDescription.WireOfFirstVotes) && await reads.KnownAsync(keys.All) is { } known
            && GroupPlan.Of(requests, known) is { } hasty && hasty.Count == requests.Length
            && await CommitAsync(requests, hasty, turn) is { } answers)
        {
            return answers;
        }

        var (read, _, error) = await reads.ReadAsync(keys.All, contender);
        return read is null ? All(requests, TransactionAnswer.Failed($"{error}; nothing was done")) : await CommitAsync(requests, GroupPlan.Of(requests, read), turn);
    }

    /// <summary>Puts a plan to the vote; null where another was first and nothing was done.</summary>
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

    /// <summary>Those that go together. Its first request leads, and nobody joins once it has its turn.</summary>
    private sealed class Group
    {
        public List<TransactionRequest> Requests { get; } = [];

        public TaskCompletionSource<Task<IReadOnlyList<TransactionAnswer?>>> Answers { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
