using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Course.Experiments.Transactions.Orders;

/// <summary>
/// A breadth-first model checker for transactions and plain writes on a few atomic registers. Steps are not tied to a process: an enabled
/// step may run late, repeatedly or never. This covers dead and paused coordinators, concurrent recovery and delayed duplicates. Every
/// write appends its own letter to the value.
/// </summary>
/// <param name="rules">The rules of the protocol.</param>
/// <param name="keys">How many registers there are.</param>
/// <param name="transactions">The read and write sets.</param>
/// <param name="plainWrites">The target register of each plain write.</param>
internal sealed class TransactionSearch(TransactionRules rules, int keys, IReadOnlyList<TransactionSearch.Plan> transactions, params int[] plainWrites)
{
    private static readonly RegisterStateMachine Machine = new();
    private static readonly NonWaitingMachine Hasty = new();

    /// <summary>Adds a burst of plain writes that evicts the first register's operation history.</summary>
    public bool HasCrowd { get; init; }

    /// <summary>How many states were seen.</summary>
    public int States { get; private set; }

    /// <summary>Returns the steps of the shortest non-serializable run, or null if there is none.</summary>
    public IReadOnlyList<string>? Run(CancellationToken cancellation)
    {
        var start = new World(
            [.. Enumerable.Repeat(RegisterState.Absent(0), keys)],
            [.. transactions.Select(_ => new Known([.. new RegisterState?[keys]], 0, 0, 0, 0, IsOff: false))],
            0);
        var (seen, left) = (new HashSet<string>(StringComparer.Ordinal) { start.Print() }, new Queue<Moment>([new Moment(start, Before: null, "")]));
        while (left.TryDequeue(out var moment))
        {
            cancellation.ThrowIfCancellationRequested();
            States = seen.Count;
            var world = moment.World;
            if (world.Registers.All(register => register.Locks is not { IsLocked: true }) && !IsExplained(world))
                return [.. moment.Told().Reverse(), $"the registers hold {string.Join(" and ", world.Registers.Select(register => $"'{Text(register)}'"))}"];
            foreach (var (next, what) in Steps(world))
            {
                if (seen.Add(next.Print()))
                    left.Enqueue(new Moment(next, moment, what));
            }
        }

        return null;
    }

    private IEnumerable<(World Next, string What)> Steps(World world)
    {
        for (var i = 0; i < transactions.Count; i++)
        {
            var (plan, known) = (transactions[i], world.Known[i]);
            foreach (var key in plan.Keys)
            {
                // Reads block while a register has a write lock.
                var isAgain = !rules.NewReadsNewName && known.Never != 0 && known.Read[key] is { } read && read != world.Registers[key];
                if ((known.Read[key] is null || isAgain) && world.Registers[key].Locks?.Writer is null)
                    yield return (world.With(i, known with { Read = Set(known.Read, key, world.Registers[key]) }), $"{Name(i)} reads {Register(key)}");
            }

            if (Array.Exists(plan.Keys, key => known.Read[key] is null))
                continue;
            foreach (var step in Participants(plan).SelectMany(key => Steps(world, i, key, plan, known)))
                yield return step;
        }

        for (var i = 0; i < plainWrites.Length; i++)
        {
            if (Write(world, plainWrites[i], i, [(byte)('p' + i)]) is { } next)
                yield return (next, $"a plain write of {Register(plainWrites[i])}");
        }

        if (HasCrowd && Crowd(world) is { } after)
            yield return (after, $"enough plain writes of {Register(0)} to evict its record of earlier operations");
    }

    /// <summary>Enumerates a transaction's enabled steps at one register, given the replies so far.</summary>
    private IEnumerable<(World Next, string What)> Steps(World world, int i, int key, Plan plan, Known known)
    {
        var all = Participants(plan).Aggregate(0, (set, one) => set | 1 << one);
        var (bit, isVoted) = (1 << key, rules.AllMustVote ? known.Voted == all : known.Voted != 0);
        foreach (var kind in Possible(known, all, bit, isVoted))
        {
            var (state, vote) = Ask(world.Registers[key], kind, i, key, plan, known, isCopy: (known.Asked & bit) != 0);
            if (kind == StepKind.Deny && !rules.DenialsStand)
                state = world.Registers[key];
            if (kind == StepKind.Deny && !rules.SettledIsKnown && (known.Settled & bit) != 0)
                vote = new Vote(VoteKind.Never);
            var isNever = vote.Kind is VoteKind.Never or VoteKind.Forgotten;
            var now = known with
            {
                Asked = kind == StepKind.Lock ? known.Asked | bit : known.Asked,
                Voted = vote.Kind == VoteKind.Voted ? known.Voted | bit : known.Voted,
                Never = isNever ? known.Never | bit : known.Never,
                Settled = kind == StepKind.Commit && isVoted ? known.Settled | bit : known.Settled,
                IsOff = known.IsOff || (vote.Kind == VoteKind.Never || isNever && !rules.ForgottenIsOpen) && plan.Writes.Contains(key),
            };
            if (!ReferenceEquals(state, world.Registers[key]) || now != known)
                yield return ((world with { Registers = Set(world.Registers, key, state) }).With(i, now), $"{Name(i)}: {Register(key)} is asked to {kind.ToString().ToLowerInvariant()}: {vote.Kind.ToString().ToLowerInvariant()}");
        }
    }

    private IEnumerable<StepKind> Possible(Known known, int all, int bit, bool isVoted)
    {
        yield return StepKind.Lock;
        yield return StepKind.Deny;
        if (isVoted)
            yield return StepKind.Commit;
        if (known.Never != 0 || !rules.AbortsNeedDenials)
            yield return StepKind.Abort;
        if (known.Settled == all || !rules.ForgettingComesLast && (known.Settled & bit) != 0)
            yield return StepKind.Forget;
    }

    private (RegisterState State, Vote Vote) Ask(RegisterState register, StepKind kind, int i, int key, Plan plan, Known known, bool isCopy)
    {
        var participants = Participants(plan).Select(one =>
            new Participant($"register/{one}", TransactionDraft.StampOf(known.Read[one]!), plan.Writes.Contains(one))).ToArray();
        var write = plan.Writes.Contains(key)
            ? new PlannedWrite(Exists: true, (byte[])[.. known.Read[key]!.Content.Span, (byte)('A' + i)])
            : null;
        var stamp = TransactionDraft.StampOf(kind == StepKind.Lock && !rules.VotesCompare ? register : known.Read[key]!);
        var step = new TransactionStep(kind, new TransactionLock(new OpId((ulong)i + 1, (ulong)i + 1), participants, write), stamp);
        var (state, answer) = Apply(register, new Command(new OpId(99, 1), step.Encode()) { Settled = 1, IsRetry = isCopy }, Machine);
        return (state, Vote.Decode(answer.Reply));
    }

    private World? Write(World world, int key, int number, ReadOnlySpan<byte> bytes)
    {
        if ((world.Done & 1 << number) != 0)
            return null;
        var command = new Command(new OpId(50, (ulong)number + 1), RegisterCommand.Append(bytes)) { Settled = 1 };
        var (state, answer) = Apply(world.Registers[key], command, rules.PlainWritesWait ? Machine : Hasty);
        return answer.Kind == Evaluation.Applied ? world with { Registers = Set(world.Registers, key, state), Done = world.Done | 1 << number } : null;
    }

    /// <summary>Evicts the operation history with empty appends from distinct clients.</summary>
    private World? Crowd(World world)
    {
        const int Bit = 1 << 30;
        if ((world.Done & Bit) != 0)
            return null;
        var state = world.Registers[0];
        for (var client = 0; client <= RegisterState.MaxOperations; client++)
        {
            (state, var answer) = Apply(state, new Command(new OpId((ulong)client + 1000, 1), RegisterCommand.Append([])) { Settled = 1 }, Machine);
            if (answer.Kind != Evaluation.Applied)
                return null;
        }

        return world with { Registers = Set(world.Registers, 0, state), Done = world.Done | Bit };
    }

    private static (RegisterState State, Evaluated Answer) Apply(RegisterState state, Command command, IStateMachine machine)
    {
        var evaluation = new StateEvaluation(state, machine);
        var answer = evaluation.Apply(command, since: null);
        return (evaluation.Changed ? RegisterState.Decode(evaluation.Result().Encode()) : state, answer);
    }

    private IEnumerable<int> Participants(Plan plan) => rules.ReadsVote ? plan.Keys : plan.Writes;

    /// <summary>Whether some serial order of the applied transactions and writes explains all reads and the final values.</summary>
    private bool IsExplained(World world)
    {
        var final = world.Registers.Select(Text).ToArray();
        var done = Enumerable.Range(0, transactions.Count).Where(i => final.Any(value => value.Contains((char)('A' + i), StringComparison.Ordinal))).ToArray();
        if (Array.Exists(done, i => world.Known[i].IsOff))
            return false;
        var plain = Enumerable.Range(0, plainWrites.Length).Where(i => (world.Done & 1 << i) != 0).ToArray();
        return Place([.. Enumerable.Repeat("", keys)], done, plain);

        bool Place(string[] state, int[] left, int[] writes)
        {
            if (left.Length == 0 && writes.Length == 0)
                return state.SequenceEqual(final, StringComparer.Ordinal);
            foreach (var i in left)
            {
                if (transactions[i].Keys.All(key => string.Equals(Text(world.Known[i].Read[key]!), state[key], StringComparison.Ordinal))
                    && Place([.. state.Select((value, key) => transactions[i].Writes.Contains(key) ? value + (char)('A' + i) : value)], [.. left.Where(one => one != i)], writes))
                {
                    return true;
                }
            }

            return writes.Any(i => Place(
                [.. state.Select((value, key) => key == plainWrites[i] ? value + (char)('p' + i) : value)], left, [.. writes.Where(one => one != i)]));
        }
    }

    private static string Name(int transaction) => $"T{(char)('A' + transaction)}";

    private static string Register(int key) => key == 0 ? "x" : "y";

    private static string Text(RegisterState state) => Encoding.UTF8.GetString(state.Content.Span);

    private static T[] Set<T>(T[] items, int index, T value)
    {
        var copy = (T[])items.Clone();
        copy[index] = value;
        return copy;
    }

    /// <summary>A transaction: it reads some registers and appends its letter to some of them.</summary>
    public sealed record Plan(int[] Keys, int[] Writes);

    /// <summary>A mutant that classifies writes as reads, so that they bypass locks.</summary>
    private sealed class NonWaitingMachine : IStateMachine
    {
        public string Kind => Machine.Kind;

        public bool IsRead(ReadOnlySpan<byte> body) => true;

        public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body) => Machine.Apply(current, body);
    }

    /// <summary>
    /// A transaction's progress: its reads, bit sets of lock requests and replies by register, and whether its client may be told that it
    /// aborted.
    /// </summary>
    private sealed record Known(RegisterState?[] Read, int Asked, int Voted, int Never, int Settled, bool IsOff);

    /// <summary>A search state with the step that led to it.</summary>
    private sealed record Moment(World World, Moment? Before, string What)
    {
        public IEnumerable<string> Told()
        {
            for (var moment = this; moment.Before is { } before; moment = before)
                yield return moment.What;
        }
    }

    private sealed record World(RegisterState[] Registers, Known[] Known, int Done)
    {
        public World With(int transaction, Known known) => this with { Known = Set(Known, transaction, known) };

        public string Print()
        {
            var text = new StringBuilder();
            foreach (var register in Registers)
                text.Append(Convert.ToBase64String(register.Encode().Span)).Append(' ');
            foreach (var known in Known)
            {
                foreach (var read in known.Read)
                    text.Append(read is null ? "-" : $"{read.Version}.{read.Locks?.Fence}{Text(read)}").Append(' ');
                text.Append(known.Asked).Append(',').Append(known.Voted).Append(',').Append(known.Never).Append(',').Append(known.Settled).Append(known.IsOff).Append(' ');
            }

            return text.Append(Done).ToString();
        }
    }
}
