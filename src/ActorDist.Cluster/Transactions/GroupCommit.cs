using System.Collections.ObjectModel;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Group commit (DeWitt et al., "Implementation Techniques for Main Memory Database Systems", 1984). Local transactions that are queued for
/// the same registers commit as one. The registers vote once for the group, so many clients on a few hot keys cost about as much as one.
/// </summary>
internal sealed class GroupCommit(
    TransactionReads reads, TransactionVotes votes, StripedKeyLocks turns, IdempotencyStore idempotency, NodeDirectory directory)
{
    private const int Most = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Group> _gathering = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether a transaction can join a group. It must have no timestamp or earlier reads, and a write step for each of its registers.
    /// </summary>
    public bool MayJoin(TransactionRequest request, TransactionKeys keys) =>
        request is { Timestamp: null, Reads.Count: 0 }
        && request is { Name: null } or { Memo: null }
        && !request.Isolation.SeesPlans()
        && keys.Changed.Count == keys.All.Count
        && keys.All.Any(IsShared)
        && directory.AllSpeak(NodeDescription.WireOfGroupCommit);

    /// <summary>Executes a transaction with others on the same registers. Returns null, with no effect, if it must run alone.</summary>
    public async Task<TransactionAnswer?> ExecuteAsync(GroupMember member, TransactionKeys keys, Contender contender)
    {
        RegisterKey[] shared = [.. keys.All.Where(IsShared)];
        var name = $"{member.Request.Isolation}\n{string.Join('\n', shared)}";
        Group? group;
        int seat;
        lock (_lock)
        {
            if (!_gathering.TryGetValue(name, out group) || !group.HasRoomFor(member))
                _gathering[name] = group = new Group(shared);
            seat = group.Members.Count;
            group.Members.Add(member);
        }

        if (seat == 0)
            group.Answers.SetResult(LeadAsync(name, group, contender));
        return (await await group.Answers.Task)[seat];
    }

    private static bool IsShared(RegisterKey key) => key.Kind is not TransactionResultStateMachine.KindName;

    private async Task<IReadOnlyList<TransactionAnswer?>> LeadAsync(string name, Group group, Contender contender)
    {
        using var turn = turns.Of(group.Shared.Select(key => key.Text));
        await turn.TakeAsync();
        lock (_lock)
        {
            if (_gathering.GetValueOrDefault(name) == group)
                _gathering.Remove(name);
        }

        return await turn.RepeatAsync(contender, () => TryAsync(group, turn, contender)) ?? group.All(TransactionClient.Late);
    }

    /// <summary>Makes one attempt. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> TryAsync(Group group, KeyTurn turn, Contender contender)
    {
        if (await TryWithoutReadingAsync(group, turn) is { } answers)
            return answers;

        var records = group.Named.Select(named => new RegisterKey(named.Key)).Distinct();
        var (read, _, error) = await reads.ReadAsync([.. group.Shared, .. records], contender);
        if (read is null)
            return [.. group.Members.Select(member => TransactionClient.NotRead(error, member.Named))];

        var period = group.Named.Any() ? await idempotency.PeriodAsync() : 0;
        if (period < 0)
            return group.All(answer: null);

        var shared = group.Shared.ToDictionary(key => key.Text, key => read[key.Text], StringComparer.Ordinal);
        var plan = GroupPlan.Of(group.Members, shared, await FreeRecordsAsync(group, read), period);
        return await CommitAsync(group, plan, turn);
    }

    /// <summary>
    /// Tries the locally known states, which saves the read round. They are nearly always current, and the vote validates them.
    /// An idempotency key must be looked up at a majority.
    /// </summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> TryWithoutReadingAsync(Group group, KeyTurn turn)
    {
        if (group.Named.Any() || turn.IsContended || !directory.AllSpeak(NodeDescription.WireOfFirstVotes))
            return null;
        if (await reads.KnownAsync(group.Shared) is not { } known)
            return null;

        var plan = GroupPlan.Of(group.Members, known, ReadOnlyDictionary<string, RegisterState>.Empty, period: 0);
        return plan.Count == group.Members.Count ? await CommitAsync(group, plan, turn) : null;
    }

    /// <summary>A retry, or a key that is refused, gets its answer when it runs alone.</summary>
    private async Task<Dictionary<string, RegisterState>> FreeRecordsAsync(Group group, Dictionary<string, RegisterState> read)
    {
        var free = new Dictionary<string, RegisterState>(StringComparer.Ordinal);
        foreach (var named in group.Named)
        {
            if (read[named.Key].Exists)
            {
                named.NoteRecordFound();
                continue;
            }

            named.NoteLookedUp();
            if (await idempotency.RefusalAsync(named.Fingerprint) is null)
                free[named.Key] = read[named.Key];
        }

        return free;
    }

    /// <summary>Commits a plan. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> CommitAsync(Group group, GroupPlan plan, KeyTurn turn)
    {
        if (plan.Count == 0 || plan.Draft.Bytes > TransactionPlan.MaxBytes)
            return group.All(answer: null);

        var ended = await votes.CommitAsync(plan.Draft.Participants, plan.Draft.Writes, turn, plan.Count);
        reads.Forget(plan.Draft.Writes.Keys);
        if (ended == OutcomeKind.Failed)
            return null;
        if (ended != OutcomeKind.Done)
            return group.All(TransactionClient.Unknown);

        foreach (var (member, answer) in group.Members.Zip(plan.Answers))
        {
            if (member.Named is not null && answer is not null)
                idempotency.Count(member.Named.Fingerprint);
        }

        return plan.Answers;
    }

    /// <summary>A batch of transactions. The first request runs it, and the batch closes once that request gets its turn.</summary>
    private sealed class Group(RegisterKey[] shared)
    {
        public RegisterKey[] Shared => shared;

        public List<GroupMember> Members { get; } = [];

        public IEnumerable<IdempotentTransaction> Named => Members.Select(member => member.Named).OfType<IdempotentTransaction>();

        public TaskCompletionSource<Task<IReadOnlyList<TransactionAnswer?>>> Answers { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Each idempotency record is one more register that votes.</summary>
        public bool HasRoomFor(GroupMember member) =>
            Members.Count < Most && (member.Named is null || shared.Length + Named.Count() < TransactionLock.MaxParticipants);

        public TransactionAnswer?[] All(TransactionAnswer? answer) => [.. Members.Select(_ => answer)];
    }
}
