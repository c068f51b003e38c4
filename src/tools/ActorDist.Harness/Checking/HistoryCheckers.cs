using System.Globalization;
using ActorDist.Testbed.Checking;
using ActorDist.Verification.Causal;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Models.Counter;
using ActorDist.Verification.Models.FencedLock;
using ActorDist.Verification.Models.KeyValue;
using ActorDist.Verification.Models.MultiRegister;
using ActorDist.Verification.Models.Mutex;
using ActorDist.Verification.Models.Queue;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Models.VersionedRegister;
using ActorDist.Verification.Sequential;
using ActorDist.Verification.Sessions;
using ActorDist.Verification.Staleness;
using ActorDist.Verification.Transactions;
using ActorDist.Verification.Verdicts;
using ActorDist.Verification.Workloads.Bank;
using ActorDist.Verification.Workloads.Counters;
using ActorDist.Verification.Workloads.Logs;
using ActorDist.Verification.Workloads.Replies;
using ActorDist.Verification.Workloads.Sets;

namespace ActorDist.Harness.Checking;

/// <summary>The checkers available for history files, by name.</summary>
internal static class HistoryCheckers
{
    private static readonly Dictionary<string, Judge> Judges = Named();

    /// <summary>The checkers that split a history by key themselves, and share one budget across all keys.</summary>
    private static readonly HashSet<string> Local = new(StringComparer.Ordinal)
    {
        "cas-register", "key-value", "versioned-register", "multi-register", "mutex", "fenced-lock", "fifo-queue", "unordered-queue", "set", "counter",
    };

    private delegate Judgement Judge(IReadOnlyList<HistoryEvent> events, HistoryReading reading, CancellationToken cancellation);

    /// <summary>The names of all checkers.</summary>
    public static IReadOnlyCollection<string> Names => Judges.Keys;

    /// <summary>
    /// Runs one of <see cref="Names"/> on a history. A jepsen.independent history is checked per key. Cancellation gives an unknown
    /// verdict.
    /// </summary>
    /// <exception cref="FormatException">The events are invalid for that model.</exception>
    public static Judgement Run(
        string name, IReadOnlyList<HistoryEvent> events, HistoryReading reading, CancellationToken cancellation = default) =>
        IndependentHistories.TryUnwrap(events) is { } independent
            ? (Local.Contains(name) ? Judges[name] : KeyByKey(Judges[name]))(independent, reading, cancellation)
            : Judges[name](events, reading, cancellation);

    private static Dictionary<string, Judge> Named()
    {
        var judges = new Dictionary<string, Judge>(StringComparer.Ordinal)
        {
            ["cas-register"] = OfRegisters((operations, reading, cancellation) =>
                new RegisterJudge(reading.Initial, reading.Budget).Judge(operations, cancellation)),
            ["key-value"] = Linearizable(new KeyValueModel(), new KeyValueCodec()),
            ["versioned-register"] = Linearizable(new VersionedRegisterModel(VersionRule.ConsecutiveWhilePresent), new RegisterCodec()),
            ["multi-register"] = WithText((events, reading, cancellation) => Linearizable(
                new MultiRegisterModel { InitialValue = reading.Initial }, new TransactionCodec())(events, reading, cancellation)),
            ["mutex"] = Linearizable(new MutexModel(), new MutexCodec()),
            ["fenced-lock"] = Linearizable(new FencedLockModel(), new FencedLockCodec()),
            ["fifo-queue"] = Linearizable(new QueueModel(QueueOrder.FirstInFirstOut), new QueueCodec()),
            ["unordered-queue"] = Linearizable(new QueueModel(QueueOrder.Unordered), new QueueCodec()),
            ["set"] = Linearizable(new SetModel(), new SetCodec()),
            ["counter"] = Linearizable(new CounterModel(), new CounterCodec()),
            ["sequential"] = OfRegisters((operations, reading, cancellation) =>
                new SequentialJudge<long?, CasRegisterInput, CasRegisterOutput>(new CasRegisterModel(reading.Initial), reading.Budget)
                    .Judge(operations, cancellation)),
            ["causal"] = OfRegisters((operations, reading, _) => new CausalJudge(CausalModel.CausalConsistency, reading.Initial).Judge(operations)),
            ["causal-convergence"] = OfRegisters((operations, reading, _) =>
                new CausalJudge(CausalModel.CausalConvergence, reading.Initial).Judge(operations)),
            ["fresh-reads"] = OfRegisters((operations, reading, _) => new StalenessMeter(reading.Initial).Measure(operations).Judgement),
            ["set-full"] = KeyByKey((events, _, _) => GrowingSet(events, mustBeImmediate: true)),
            ["eventual-set"] = KeyByKey((events, _, _) => GrowingSet(events, mustBeImmediate: false) with { Property = "eventual-set" }),
            ["eventual-counter"] = KeyByKey((events, _, _) => new EventualCounterJudge().Judge(EventHistory.ToOperations(events, new CounterCodec()))),
            ["unique-ids"] = (events, _, _) => new UniqueIdJudge().Judge(EventHistory.ToOperations(events, new ReplyCodec())),
            ["echo"] = (events, _, _) => Echo(events),
            ["log"] = (events, _, _) => new LogJudge().Judge(EventHistory.ToOperations(events, new LogCodec())),
            ["counter-bounds"] = KeyByKey((events, _, _) => new CounterBoundsJudge().Judge(EventHistory.ToOperations(events, new CounterCodec()))),
            ["bank"] = KeyByKey((events, reading, _) => Bank(events, reading)),
            [LongForkChecker.Property] = OfTransactions((operations, _) => LongForkChecker.Judge(operations)),
            ["list-append"] = OfTransactions((operations, steps) => new ListAppendJudge(steps: steps).Judge(operations).Judgement),
            ["rw-register"] = OfTransactions((operations, steps) => RegisterTransactions("strict-serializable", operations, steps)),
        };
        foreach (var guarantee in Enum.GetValues<SessionGuarantee>())
        {
            judges[new SessionJudge(guarantee).Property] =
                OfRegisters((operations, reading, _) => new SessionJudge(guarantee, reading.Initial).Judge(operations));
        }

        foreach (var model in IsolationLevels.All)
        {
            judges[model] = OfTransactions((operations, steps) =>
                operations.Any(each => (each.Output ?? each.Input).Any(step => step is { Function: not MicroFunction.Append, Value: not null }))
                    ? RegisterTransactions(model, operations, steps)
                    : new ListAppendJudge(model, steps).Judge(operations).Judgement);
        }

        return judges;
    }

    /// <summary>Runs a single-object checker on each key and returns the worst verdict.</summary>
    private static Judge KeyByKey(Judge judge) => (events, reading, cancellation) =>
    {
        var keys = events.Where(each => each.Process != HistoryEvent.Nemesis).GroupBy(each => each.Key, StringComparer.Ordinal).ToArray();
        return keys.Length < 2
            ? judge(events, reading, cancellation)
            : PerKeyVerdict.Merge([.. keys.Select(key => (key.Key, judge([.. key], reading, cancellation)))]);
    };

    private static Judge Linearizable<TState, TInput, TOutput>(
        ISequentialModel<TState, TInput, TOutput> model, IOperationCodec<TInput, TOutput> codec) =>
        (events, reading, cancellation) =>
        {
            var operations = EventHistory.ToOperations(events, codec);
            var result = new LinearizabilityJudge<TState, TInput, TOutput>(model, reading.Budget).Judge(operations, cancellation);
            return RequireReply(result.ToJudgement(model), operations);
        };

    /// <summary>Requires at least one successful read. Any history of blind writes is linearizable, so it proves nothing.</summary>
    private static Judgement RequireReply<TInput, TOutput>(
        Judgement judgement, IReadOnlyList<Operation<TInput, TOutput>> operations) =>
        new RunCoverage()
            .Require(operations.Any(Reads.ShowsState), "No read succeeded, so nothing was tested")
            .Apply(judgement);

    private static Judge OfRegisters(
        Func<IReadOnlyList<Operation<CasRegisterInput, CasRegisterOutput>>, HistoryReading, CancellationToken, Judgement> judge) =>
        WithText((events, reading, cancellation) =>
        {
            var operations = EventHistory.ToOperations(events, new CasRegisterCodec(reading.FailedCas, reading.NilRead));
            return RequireReply(judge(operations, reading, cancellation), operations);
        });

    private static Judge OfTransactions(Func<IReadOnlyList<Operation<Transaction, Transaction>>, long, Judgement> judge) =>
        WithText(KeyByKey((events, reading, _) => judge(EventHistory.ToOperations(events, new TransactionCodec()), reading.TransactionSteps)));

    private static Judgement RegisterTransactions(string model, IReadOnlyList<Operation<Transaction, Transaction>> operations, long steps) =>
        UnversionedRegisterJudge.Fits(operations)
            ? new UnversionedRegisterJudge(model, steps).Judge(operations).Judgement
            : new ReadWriteRegisterJudge(model, steps).Judge(operations).Judgement;

    private static Judge WithText(Judge judge) => (events, reading, cancellation) =>
    {
        if (reading.InitialText is null && !TextValues.AreWrittenIn(events))
            return judge(events, reading, cancellation);
        var values = new TextValues();
        var initial = reading.InitialText ?? reading.Initial?.ToString(CultureInfo.InvariantCulture);
        var numbered = reading with { Initial = initial is null ? null : values.NumberOf(initial) };
        return values.Decode(judge([.. events.Select(values.Encode)], numbered, cancellation));
    };

    /// <summary>A key on which nothing was tested is left out of the verdict. A key with an unread add must not be.</summary>
    private static Judgement GrowingSet(IReadOnlyList<HistoryEvent> events, bool mustBeImmediate)
    {
        var result = new SetFullJudge(mustBeImmediate).Judge(EventHistory.ToOperations(events, new SetCodec()));
        var hasUnreadAdd = result is { NeverRead: > 0, Judgement.Verdict: Verdict.Unknown };
        return hasUnreadAdd ? result.Judgement with { Reason = UnknownReason.NotJudgeable } : result.Judgement;
    }

    /// <summary>Checks an echo history. Every request must get a reply, unless a fault was injected.</summary>
    private static Judgement Echo(IReadOnlyList<HistoryEvent> events)
    {
        var operations = EventHistory.ToOperations(events, new ReplyCodec());
        var unanswered = operations.Count(each => each.Outcome != OperationOutcome.Ok);
        return new RunCoverage()
            .Require(unanswered == 0 || events.Any(each => each.Process == HistoryEvent.Nemesis), $"Some echo requests got no reply: {unanswered} of {operations.Count}")
            .Apply(new EchoJudge().Judge(operations));
    }

    /// <summary>
    /// Checks a bank history. A file does not list the accounts or the total, so the first read defines them, as in elle-cli.
    /// </summary>
    private static Judgement Bank(IReadOnlyList<HistoryEvent> events, HistoryReading reading)
    {
        var operations = EventHistory.ToOperations(events, new BankCodec());
        var reads = operations.Where(each => each is { Input.Amount: null, Outcome: OperationOutcome.Ok }).ToArray();
        var transfers = operations.Select(each => each.Input).Where(input => input.Amount is not null).ToArray();
        var first = reads.Take(1).SelectMany(read => read.Output).ToArray();
        var total = reading.Total ?? first.Sum(account => account.Value ?? 0);
        var accounts = first.Select(account => account.Key).Union(transfers.SelectMany(each => new[] { each.From, each.To }), StringComparer.Ordinal);
        var judgement = new BankJudge([.. accounts], total, reading.AllowsNegativeBalances).Judge(operations);
        if (judgement.Verdict == Verdict.Violated)
            return judgement;
        if (first.Length == 0)
            return Judgement.Undecided(
                "bank",
                UnknownReason.NothingTested,
                "Undecided: the total is unknown, because the history has no first read that lists accounts.",
                HistorySize.Of(operations));
        return transfers.Length > 0 ? judgement : Judgement.Held(
            "bank", $"The balances of {reads.Length} reads are valid and add up to {total}. The history has no transfers to check.", HistorySize.Of(operations));
    }
}
