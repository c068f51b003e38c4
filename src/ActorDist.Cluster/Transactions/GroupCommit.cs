using System.Collections.ObjectModel;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Group commit (DeWitt et al., "Implementation Techniques for Main Memory Database Systems", 1984). Local transactions that are queued for
/// the same registers commit as one. The registers vote once for the group, so many clients on a few hot keys cost about as much as one.
/// </summary>
internal sealed class GroupCommit(
    TransactionReads reads,
    TransactionVotes votes,
    StripedKeyLocks keyLocks,
    IdempotencyStore idempotency,
    AcknowledgedPuts acknowledged)
{
    private const int MaxGroupSize = PlannedRecord.MaxPerWrite;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Group> _openGroups = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether a transaction can join a group. It must have no timestamp or earlier reads, and a write step for each of its registers.
    /// </summary>
    public bool MayJoin(TransactionRequest request, TransactionKeys keys) =>
        request is { Timestamp: null, Reads.Count: 0 }
        && request is { Name: null } or { Memo: null }
        && !request.Isolation.SeesPlans()
        && keys.Written.Count == keys.All.Count
        && keys.All.Any(IsShared);

    /// <summary>Executes a transaction with others on the same registers. Returns null, with no effect, if it must run alone.</summary>
    public async Task<TransactionAnswer?> ExecuteAsync(GroupMember member, TransactionKeys keys, Contender contender)
    {
        RegisterKey[] shared = [.. keys.All.Where(IsShared)];
        var name = $"{member.Request.Isolation} {member.IsAcknowledged}\n{string.Join('\n', shared)}";
        Group? group;
        int position;
        lock (_lock)
        {
            if (!_openGroups.TryGetValue(name, out group) || !group.HasRoomFor(member))
            {
                group = new Group(shared);
                _openGroups[name] = group;
            }

            position = group.Members.Count;
            group.Members.Add(member);
        }

        // The first member runs the whole group. The others join while it waits for the local locks.
        if (position == 0)
            group.Answers.SetResult(LeadAsync(name, group, contender));
        var run = await group.Answers.Task;
        var answers = await run;
        return answers[position];
    }

    private static bool IsShared(RegisterKey key) => key.Kind is not TransactionResultStateMachine.KindName;

    private async Task<IReadOnlyList<TransactionAnswer?>> LeadAsync(string name, Group group, Contender contender)
    {
        using var localLocks = keyLocks.For(group.Shared.Select(key => key.Text));
        await localLocks.AcquireAsync();
        lock (_lock)
        {
            if (_openGroups.GetValueOrDefault(name) == group)
                _openGroups.Remove(name);
        }

        var answers = await localLocks.RetryAsync(contender, () => AttemptAsync(group, localLocks, contender));
        return answers ?? group.AnswerAll(TransactionClient.TimedOut);
    }

    /// <summary>Makes one attempt. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> AttemptAsync(Group group, LocalLocks localLocks, Contender contender)
    {
        if (await AttemptWithoutReadingAsync(group, localLocks) is { } answers)
            return answers;

        var records = group.Keyed.Select(keyed => new RegisterKey(keyed.Key)).Distinct();
        var (states, _, error) = await reads.ReadAsync([.. group.Shared, .. records], contender);
        if (states is null)
            return [.. group.Members.Select(member => TransactionClient.ReadFailed(error, member.Keyed))];

        if (group.IsAcknowledged)
            return await CommitAcknowledgedAsync(group, states, localLocks);

        var period = group.Keyed.Any() ? await idempotency.PeriodAsync() : 0;
        if (period < 0)
            return group.AnswerAll(answer: null);

        var shared = group.Shared.ToDictionary(key => key.Text, key => states[key.Text], StringComparer.Ordinal);
        var plan = GroupPlan.Of(group.Members, shared, await FreeRecordsAsync(group, states), period);
        return await CommitAsync(group, plan, localLocks);
    }

    /// <summary>
    /// Tries the locally known states, which saves the read round. They are nearly always current, and the vote validates them.
    /// An idempotency key with a register of its own must be looked up at a majority.
    /// </summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> AttemptWithoutReadingAsync(Group group, LocalLocks localLocks)
    {
        if (group.Keyed.Any() || localLocks.IsContended)
            return null;
        if (await reads.LocalStatesAsync(group.Shared) is not { } known)
            return null;
        if (group.IsAcknowledged)
            return await CommitAcknowledgedAsync(group, known, localLocks);

        var plan = GroupPlan.Of(group.Members, known, ReadOnlyDictionary<string, RegisterState>.Empty, period: 0);

        // Only the vote validates the local states. If a member writes nothing, its reply could rest on a stale value.
        if (plan.Writers != group.Members.Count)
            return null;
        return await CommitAsync(group, plan, localLocks);
    }

    private async Task<IReadOnlyList<TransactionAnswer?>?> CommitAcknowledgedAsync(
        Group group, Dictionary<string, RegisterState> states, LocalLocks localLocks)
    {
        if (await acknowledged.PlanAsync(group.Members, group.Shared[0], states) is not { } plan)
            return null;
        return plan.Writers == 0 ? plan.Answers : await CommitAsync(group, plan, localLocks);
    }

    /// <summary>Finds the idempotency records that may be written. A retry or a refused key gets its answer when it runs alone.</summary>
    private async Task<Dictionary<string, RegisterState>> FreeRecordsAsync(Group group, Dictionary<string, RegisterState> states)
    {
        var free = new Dictionary<string, RegisterState>(StringComparer.Ordinal);
        foreach (var keyed in group.Keyed)
        {
            if (states[keyed.Key].Exists)
            {
                keyed.NoteRecordFound();
                continue;
            }

            keyed.NoteLookedUp();
            if (await idempotency.RefusalAsync(keyed.Fingerprint) is null)
                free[keyed.Key] = states[keyed.Key];
        }

        return free;
    }

    /// <summary>Commits a plan. Returns null, with no effect, after a conflict.</summary>
    private async Task<IReadOnlyList<TransactionAnswer?>?> CommitAsync(Group group, GroupPlan plan, LocalLocks localLocks)
    {
        if (plan.Writers == 0 || plan.Draft.Bytes > TransactionPlan.MaxBytes)
            return group.AnswerAll(answer: null);

        var outcome = await votes.CommitAsync(plan.Draft.Participants, plan.Draft.Writes, localLocks, plan.Writers);
        reads.InvalidateSnapshots(plan.Draft.Writes.Keys);
        if (outcome == OutcomeKind.Failed)
            return null;
        if (outcome != OutcomeKind.Done)
            return group.AnswerAll(TransactionClient.Unknown);

        foreach (var (member, answer) in group.Members.Zip(plan.Answers))
        {
            if (member.Keyed is not null && answer is not null)
                idempotency.Count(member.Keyed.Fingerprint);
        }

        return plan.Answers;
    }

    /// <summary>A batch of transactions. The first request runs it, and the batch closes once that request has its local locks.</summary>
    private sealed class Group(RegisterKey[] shared)
    {
        public RegisterKey[] Shared => shared;

        public List<GroupMember> Members { get; } = [];

        public IEnumerable<IdempotentTransaction> Keyed => Members.Select(member => member.Keyed).OfType<IdempotentTransaction>();

        public TaskCompletionSource<Task<IReadOnlyList<TransactionAnswer?>>> Answers { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsAcknowledged => Members[0].IsAcknowledged;

        public bool HasRoomFor(GroupMember member)
        {
            if (Members.Count >= MaxGroupSize)
                return false;

            // A second copy must see the record of the first, so it waits for the next group.
            if (member.IsAcknowledged)
                return !Members.Exists(other => string.Equals(other.Request.Name, member.Request.Name, StringComparison.Ordinal));

            // Each idempotency record is one more register that votes.
            return member.Keyed is null || shared.Length + Keyed.Count() < TransactionLock.MaxParticipants;
        }

        public TransactionAnswer?[] AnswerAll(TransactionAnswer? answer) => [.. Members.Select(_ => answer)];
    }
}
