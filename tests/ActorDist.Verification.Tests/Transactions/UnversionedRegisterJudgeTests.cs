using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Transactions;
using Xunit;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Tests.Transactions;

public sealed class UnversionedRegisterJudgeTests
{
    /// <summary>Read uncommitted puts no constraint on reads, so there is no order to search for.</summary>
    public static TheoryData<string> Models => [.. IsolationLevels.All.Where(model => model is not "read-uncommitted")];

    [Theory]
    [InlineData("strict-serializable", Verdict.Violated)]
    [InlineData("strong-session-serializable", Verdict.Violated)]
    [InlineData("strong-session-snapshot-isolation", Verdict.Violated)]
    [InlineData("serializable", Verdict.Held)]
    public void A_process_that_reads_its_overwritten_value_violates_session_order(string model, Verdict expected) =>
        Assert.Equal(expected, new UnversionedRegisterJudge(model).Judge(StaleRead(0)).Judgement.Verdict);

    [Fact]
    public void The_witness_in_a_long_history_has_only_the_transactions_involved()
    {
        var result = new UnversionedRegisterJudge().Judge([.. Database(seed: 1, 500, lag: 0), .. StaleRead(2_000)]);
        Assert.Equal([2_000, 2_002, 2_004], result.Judgement.Witness.Select(each => each.Call));
        Assert.Equal("strict-serializable", Assert.Single(result.Not));
    }

    [Fact]
    public void An_unfinished_search_is_unknown() => Assert.Equal(
        UnknownReason.StepBudget, new UnversionedRegisterJudge(steps: 1_000).Judge(Database(seed: 1, 500, lag: 0)).Judgement.Reason);

    [Theory]
    [MemberData(nameof(Models))]
    public void A_long_history_of_a_correct_database_holds(string model)
    {
        var needsFreshReads = model.StartsWith("str", StringComparison.Ordinal) || model is "serializable" or "repeatable-read";
        var judgement = new UnversionedRegisterJudge(model).Judge(Database(seed: 2, 1_000, needsFreshReads ? 0 : 6)).Judgement;
        Assert.True(judgement.Verdict == Verdict.Held, judgement.Sentence);
    }

    /// <summary>No single pair of writes has a forced order here. Each of the four orders of x and y closes a different cycle.</summary>
    [Theory]
    [InlineData(-1, Verdict.Violated)]
    [InlineData(0, Verdict.Held)]
    [InlineData(1, Verdict.Held)]
    [InlineData(2, Verdict.Held)]
    [InlineData(3, Verdict.Held)]
    public void The_search_backtracks(int omittedReader, Verdict expected)
    {
        var history = new List<Operation>();
        for (var each = 0; each < 4; each++)
        {
            var (key, other) = each < 2 ? ("x", 2) : ("y", 0);
            history.Add(Done(each, 0, 1, MicroOperation.Write(key, each), MicroOperation.Write($"{each}", 1)));
            if (each != omittedReader)
                history.Add(Done(4 + each, 0, 1, MicroOperation.Read(key, each), MicroOperation.Read($"{other}", 1), MicroOperation.Read($"{other + 1}", 1)));
        }

        Assert.Equal(expected, new UnversionedRegisterJudge("serializable").Judge(history).Judgement.Verdict);
    }

    [Theory]
    [MemberData(nameof(Models))]
    public void The_checker_agrees_with_brute_force(string model) => CompareWithBruteForce(model, histories: 200, transactions: 4);

    [Theory]
    [MemberData(nameof(Models))]
    [FullTier]
    public void The_checker_agrees_with_brute_force_on_more_histories(string model) => CompareWithBruteForce(model, histories: 600, transactions: 5);

    private static void CompareWithBruteForce(string model, int histories, int transactions)
    {
        var violated = 0;
        for (var seed = 0; seed < histories; seed++)
        {
            var history = Small(new Random(seed), transactions);
            var isAllowed = Definitions.Allow(model, history);
            var judgement = new UnversionedRegisterJudge(model).Judge(history).Judgement;
            var verdict = judgement.Reason == UnknownReason.NothingTested ? Verdict.Held : judgement.Verdict;
            if (verdict != (isAllowed ? Verdict.Held : Verdict.Violated))
                Assert.Fail($"Seed {seed}, allowed: {isAllowed}. {judgement.Sentence}\n{string.Join('\n', history)}");
            violated += isAllowed ? 0 : 1;
        }

        Assert.InRange(violated, histories / 50, histories * 9 / 10);
    }

    /// <summary>Reads return any earlier write, so most violations depend on the order of the writes.</summary>
    private static Operation[] Small(Random random, int count)
    {
        List<long?>[] written = [[null], [null]];
        var (value, slots) = (0L, Enumerable.Range(0, count).OrderBy(each => each + random.Next(3)).ToArray());
        return Array.ConvertAll(slots, slot =>
        {
            var own = new Dictionary<int, long>();
            var steps = Enumerable.Range(0, random.Next(2, 4)).Select(_ => random.Next(2)).Select(key =>
                random.Next(2) == 0 ? MicroOperation.Write($"{key}", own[key] = ++value)
                : own.TryGetValue(key, out var mine) && random.Next(20) > 0 ? MicroOperation.Read($"{key}", mine)
                : MicroOperation.Read($"{key}", written[key][Math.Max(random.Next(written[key].Count), random.Next(written[key].Count))])).ToArray();
            foreach (var (key, last) in own)
                written[key].Add(last);
            var outcome = random.Next(16) switch { 0 => OperationOutcome.Failed, 1 => OperationOutcome.Unknown, _ => OperationOutcome.Ok };
            var call = (10 * (slot / 3)) + random.Next(4);
            return Done(slot % 3, call, call + random.Next(6), steps) with { Outcome = outcome };
        });
    }

    /// <summary>Snapshot isolation whose snapshots are up to <paramref name="lag"/> commits old. Without lag it is strictly serializable.</summary>
    private static List<Operation> Database(int seed, int count, int lag)
    {
        var (random, value) = (new Random(seed), 0L);
        var commits = Enumerable.Range(0, count).Select(_ => new List<(int At, long? Value)> { (-lag - 1, null) }).ToArray();
        var history = new List<Operation>();
        for (var now = 0; now < count; now++)
        {
            var (snapshot, own) = (now - random.Next(lag + 1), new Dictionary<int, long>());
            var steps = Enumerable.Range(0, random.Next(1, 5)).Select(_ => (now / 20) + random.Next(6)).Select(key => random.Next(2) == 0
                ? MicroOperation.Write($"{key}", own[key] = ++value)
                : MicroOperation.Read($"{key}", own.TryGetValue(key, out var mine) ? mine : commits[key].FindLast(each => each.At < snapshot).Value)).ToArray();
            if (own.Keys.Any(key => commits[key][^1].At >= snapshot))
                continue;
            foreach (var (key, last) in own)
                commits[key].Add((now, last));
            history.Add(Done(now % 10, (10 * now) - random.Next(50), (10 * now) + random.Next(50), steps));
        }

        return history;
    }

    private static Operation[] StaleRead(long at) =>
    [
        Done(99, at, at + 1, MicroOperation.Write("x", 1)),
        Done(99, at + 2, at + 3, MicroOperation.Write("x", 2)),
        Done(99, at + 4, at + 5, MicroOperation.Read("x", 1)),
    ];

    private static Operation Done(int process, long call, long end, params MicroOperation[] steps) =>
        new("", process, new Transaction(steps), new Transaction(steps), call, end, OperationOutcome.Ok);
}
