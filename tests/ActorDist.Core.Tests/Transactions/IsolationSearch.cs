using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Core.Tests.Transactions;

/// <summary>
/// Searches all interleavings of a few transactions on two registers for an anomaly. Each register is atomic, as under consensus, and any
/// reply may be handled late or twice. Every transaction appends its own letter, so a value shows which ones wrote it.
/// </summary>
/// <param name="level">The isolation level of all transactions.</param>
/// <param name="keys">The registers' names.</param>
/// <param name="plans">The registers that each transaction reads and appends to.</param>
internal sealed class IsolationSearch(Isolation level, IReadOnlyList<string> keys, IReadOnlyList<IsolationSearch.Plan> plans)
{
    private static readonly RegisterStateMachine Machine = new();

    /// <summary>Whether some run ends with the anomaly, and with no lock left.</summary>
    public bool Finds(Predicate<End> wanted)
    {
        var start = new World(
            [.. Enumerable.Repeat(RegisterState.Absent(0), keys.Count)],
            [.. plans.Select(_ => new Party([.. new string?[keys.Count]], [.. new RegisterState?[keys.Count]]))]);
        var (seen, left) = (new HashSet<string>(StringComparer.Ordinal), new Stack<World>([start]));
        while (left.TryPop(out var world))
        {
            if (!seen.Add(world.Print()))
                continue;
            if (world.Registers.All(register => register.Locks is not { IsLocked: true }) && wanted(new End(world)))
                return true;
            foreach (var next in Steps(world))
                left.Push(next);
        }

        return false;
    }

    private IEnumerable<World> Steps(World world) => Enumerable.Range(0, plans.Count).SelectMany(i =>
        level == Isolation.None ? OneByOne(world, i, plans[i], world.Parties[i])
        : plans[i].Writes.Length == 0 ? Read(world, i, plans[i], world.Parties[i])
        : Write(world, i, plans[i], world.Parties[i]));

    /// <summary>A read-only transaction reads each register, and reads again if its level requires a snapshot.</summary>
    private IEnumerable<World> Read(World world, int i, Plan plan, Party party)
    {
        if (party.Answer != Answer.None)
            yield break;

        // If its level allows stale reads, it may get another reader's cached snapshot. It then begins only when it is answered.
        if (party.Began is null && !level.MayReadThePast())
            party = party with { Began = world.Answered };
        var unread = plan.Reads.Where(key => party.Seen[key] is null).ToArray();
        foreach (var key in unread)
        {
            if (See(world.Registers[key], key, mayBePlan: true) is { } seen)
                yield return world.With(i, Saw(party, key, seen, world.Registers[key]));
        }

        if (unread.Length > 0)
            yield break;
        var loose = level.ReadsOneMoment() ? plan.Reads.Where(key => (party.Confirmed & 1 << key) == 0).ToArray() : [];
        foreach (var key in loose)
        {
            if (IsUnchanged(world.Registers[key], party.Stamps[key]!))
                yield return world.With(i, party with { Confirmed = party.Confirmed | 1 << key });
        }

        if (loose.Length == 0)
            yield return world.With(i, party with { Answer = Answer.Committed, Began = party.Began ?? world.Answered });
    }

    /// <summary>A writing transaction reads, reads again the registers that will not vote, and collects the votes of the rest.</summary>
    private IEnumerable<World> Write(World world, int i, Plan plan, Party party)
    {
        var all = plan.Reads.Union(plan.Writes).ToArray();
        var unread = all.Where(key => party.Seen[key] is null).ToArray();
        foreach (var key in unread)
        {
            if (See(world.Registers[key], key, mayBePlan: !plan.Writes.Contains(key)) is { } seen)
                yield return world.With(i, Saw(party, key, seen, world.Registers[key]));
        }

        if (unread.Length > 0)
            yield break;

        // At weaker levels, the reads are not validated. The steps apply to the state at the time of the commit.
        var unstamped = plan.Writes.Where(key => party.Stamps[key] is null).ToArray();
        foreach (var key in unstamped)
        {
            if (world.Registers[key].Locks?.Writer is null)
                yield return world.With(i, party with { Stamps = Set(party.Stamps, key, world.Registers[key]) });
        }

        if (unstamped.Length > 0)
            yield break;
        var draft = Draft(i, plan, party);
        var voters = draft.Participants.Select(one => keys.IndexOf(one.Key)).ToArray();
        var loose = level.ReadsOneMoment() ? all.Except(voters).Where(key => (party.Confirmed & 1 << key) == 0).ToArray() : [];
        foreach (var key in loose)
        {
            if (IsUnchanged(world.Registers[key], party.Stamps[key]!))
                yield return world.With(i, party with { Confirmed = party.Confirmed | 1 << key });
        }

        if (loose.Length > 0)
            yield break;
        foreach (var key in voters)
        {
            foreach (var next in Ask(world, i, key, draft, party, voters.Aggregate(0, (set, one) => set | 1 << one)))
                yield return next;
        }
    }

    private IEnumerable<World> Ask(World world, int i, int key, TransactionDraft draft, Party party, int all)
    {
        StepKind[] possible = [StepKind.Lock, StepKind.Deny, .. party.Voted == all ? (StepKind[])[StepKind.Commit] : [], .. party.Never ? (StepKind[])[StepKind.Abort] : []];
        foreach (var kind in possible)
        {
            var isWritten = draft.Writes.TryGetValue(keys[key], out var write);
            var step = new TransactionStep(
                kind, new TransactionLock(new OpId((ulong)i + 1, (ulong)i + 1), draft.Participants, write), TransactionDraft.StampOf(party.Stamps[key]!));
            var (state, answer) = Apply(world.Registers[key], new Command(new OpId(99, 1), step.Encode()) { Settled = 1 });
            var vote = Vote.Decode(answer.Reply).Kind;
            var now = party with
            {
                Voted = vote == VoteKind.Voted ? party.Voted | 1 << key : party.Voted,
                Never = party.Never || vote is VoteKind.Never or VoteKind.Forgotten,
            };
            if (now.Answer == Answer.None)
                now = now with { Answer = now.Voted == all ? Answer.Committed : vote == VoteKind.Never && isWritten ? Answer.Aborted : Answer.None };
            if (!ReferenceEquals(state, world.Registers[key]) || now != party)
                yield return (world with { Registers = Set(world.Registers, key, state) }).With(i, now);
        }
    }

    /// <summary>No transaction: plain reads and appends, in any order.</summary>
    private IEnumerable<World> OneByOne(World world, int i, Plan plan, Party party)
    {
        var began = party with { Began = party.Began ?? world.Answered };
        foreach (var key in plan.Reads.Where(key => party.Seen[key] is null))
            yield return world.With(i, Ended(began with { Seen = Set(party.Seen, key, Text(world.Registers[key])) }));
        foreach (var key in plan.Writes.Where(key => (party.Voted & 1 << key) == 0))
        {
            var command = new Command(new OpId((ulong)i + 1, (ulong)key + 1), RegisterCommand.Append([(byte)('A' + i)])) { Settled = 1 };
            yield return (world with { Registers = Set(world.Registers, key, Apply(world.Registers[key], command).State) })
                .With(i, Ended(began with { Voted = party.Voted | 1 << key }));
        }

        Party Ended(Party now) => plan.Reads.All(key => now.Seen[key] is not null) && plan.Writes.All(key => (now.Voted & 1 << key) != 0)
            ? now with { Answer = Answer.Committed }
            : now;
    }

    /// <summary>The result of a read, or null if it must wait for a write lock.</summary>
    private string? See(RegisterState register, int key, bool mayBePlan) => register.Locks?.Writer is null || mayBePlan && level.SeesPlans()
        ? Encoding.UTF8.GetString(new TransactionDraft(new Dictionary<string, RegisterState>(StringComparer.Ordinal) { [keys[key]] = register }, level)[keys[key]].Content.Span)
        : null;

    private Party Saw(Party party, int key, string seen, RegisterState register) => party with
    {
        Seen = Set(party.Seen, key, seen),
        Stamps = level.ReadsOneMoment() ? Set(party.Stamps, key, register) : party.Stamps,
    };

    private TransactionDraft Draft(int i, Plan plan, Party party)
    {
        var draft = new TransactionDraft(
            party.Stamps.Index().Where(each => each.Item is not null).ToDictionary(each => keys[each.Index], each => each.Item!, StringComparer.Ordinal), level);
        foreach (var key in plan.Writes)
            draft.Write(keys[key], new PlannedWrite(Exists: true, (byte[])[.. party.Stamps[key]!.Content.Span, (byte)('A' + i)]));
        return draft;
    }

    private static bool IsUnchanged(RegisterState register, RegisterState read) => register.Locks?.Writer is null && register.Version == read.Version;

    private static (RegisterState State, Evaluated Answer) Apply(RegisterState state, Command command)
    {
        var evaluation = new StateEvaluation(state, Machine);
        var answer = evaluation.Apply(command, since: null);
        return (evaluation.Changed ? evaluation.Result() : state, answer);
    }

    private static string Text(RegisterState state) => Encoding.UTF8.GetString(state.Content.Span);

    private static T[] Set<T>(T[] items, int index, T value)
    {
        var copy = (T[])items.Clone();
        copy[index] = value;
        return copy;
    }

    /// <summary>A transaction: the registers that it reads, and those that it appends its letter to.</summary>
    public sealed record Plan(int[] Reads, int[] Writes);

    /// <summary>What a transaction's client was told.</summary>
    public enum Answer
    {
        None,
        Committed,
        Aborted,
    }

    /// <summary>How a run ended.</summary>
    public sealed class End
    {
        private readonly World _world;

        internal End(World world) => _world = world;

        /// <summary>What a register holds.</summary>
        public string Value(int key) => Text(_world.Registers[key]);

        public bool IsCommitted(int transaction) => _world.Parties[transaction].Answer == Answer.Committed;

        public bool IsAborted(int transaction) => _world.Parties[transaction].Answer == Answer.Aborted;

        /// <summary>Whether a transaction saw what another wrote.</summary>
        public bool Saw(int reader, int key, int writer) => _world.Parties[reader].Seen[key]!.Contains((char)('A' + writer), StringComparison.Ordinal);

        /// <summary>Whether a transaction began when another had been answered.</summary>
        public bool BeganAfter(int transaction, int other) => (_world.Parties[transaction].Began & 1 << other) != 0;
    }

    /// <summary>
    /// A transaction's progress: its reads, its stamps, the votes so far, and the transactions that had finished when it began.
    /// </summary>
    internal sealed record Party(string?[] Seen, RegisterState?[] Stamps)
    {
        public int Confirmed { get; init; }

        public int Voted { get; init; }

        public bool Never { get; init; }

        public int? Began { get; init; }

        public Answer Answer { get; init; }
    }

    internal sealed record World(RegisterState[] Registers, Party[] Parties)
    {
        public int Answered => Parties.Index().Where(each => each.Item.Answer == Answer.Committed).Aggregate(0, (set, each) => set | 1 << each.Index);

        public World With(int transaction, Party party) => this with { Parties = Set(Parties, transaction, party) };

        public string Print()
        {
            var text = new StringBuilder();
            foreach (var register in Registers)
                text.Append(Convert.ToHexString(register.Encode().Span)).Append(' ');
            foreach (var party in Parties)
            {
                foreach (var (seen, stamp) in party.Seen.Zip(party.Stamps))
                    text.Append(seen ?? "-").Append(stamp is null ? "-" : $"{stamp.Version}.{stamp.Locks?.Fence}").Append(' ');
                text.Append(party.Confirmed).Append(',').Append(party.Voted).Append(',').Append(party.Never).Append(party.Began).Append(party.Answer).Append(' ');
            }

            return text.ToString();
        }
    }
}

/// <summary>The position in a list.</summary>
file static class Lists
{
    public static int IndexOf(this IReadOnlyList<string> items, string item) => items.Index().First(each => string.Equals(each.Item, item, StringComparison.Ordinal)).Index;
}
