using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Transactions;
using Xunit;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Tests.Transactions;

public sealed class ReadWriteRegisterJudgeTests(ITestOutputHelper output)
{
    /// <summary>
    /// <c>wx1@2</c> writes 1 to x as version 2, <c>rx1@2</c> reads it, and <c>rx</c> reads nothing. A transaction with the prefix <c>?</c>
    /// got no reply, and one with <c>!</c> failed.
    /// </summary>
    [Theory]
    [InlineData("wx1@1wy1@1 | rx1@1ry1@1", "", "")]
    [InlineData("wx1@1wy1@2 | wx2@2wy2@1", "G0", "read-uncommitted")]
    [InlineData("!wx1 | rx1@1", "G1a", "read-committed")]
    [InlineData("wx1@1wx2@1 | rx1@1", "G1b", "read-committed")]
    [InlineData("wx1@1ry1@1 | wy1@1rx1@1", "G1c", "read-committed")]
    [InlineData("rx1@1wx1@1", "future-read", "read-committed")]
    [InlineData("rx9@1", "garbage-read", "read-uncommitted")]
    [InlineData("wx1@1 | rx1@1wx2@2rx1@1", "internal", "read-atomic")]
    [InlineData("wx1@1 | wx2@1 | rx1@1", "incompatible-order", "read-committed")]
    [InlineData("wx1@1 | rx1@1 | rx1@2", "duplicate-elements", "read-uncommitted")]
    [InlineData("wx0@1 | rx0@1wx1@2 | rx0@1wx2@3", "lost-update G-single-item", "cursor-stability update-atomic")]
    [InlineData("rx@0wy1@1 | ry@0wx1@1", "G2-item", "repeatable-read")]
    [InlineData("?wx1wy1 | rxry1@1", "G-single-item", "consistent-view repeatable-read")]
    [InlineData("wx1@1 | rx@2", "garbage-read", "read-uncommitted")]
    public void Each_textbook_history_shows_its_anomalies_and_the_models_that_they_rule_out(string history, string anomalies, string not)
    {
        var found = new ReadWriteRegisterJudge().Judge(Read(history));
        Assert.Equal(anomalies, string.Join(' ', found.Anomalies.Select(each => each.Name)));
        Assert.Equal(not, string.Join(' ', found.Not.Order(StringComparer.Ordinal)));
        Assert.Equal(anomalies.Length == 0 ? Verdict.Held : Verdict.Violated, found.Judgement.Verdict);
    }

    [Fact]
    public void Versions_order_the_writes_that_values_alone_cannot()
    {
        Assert.Equal(Verdict.Violated, Judge("wx1@1 | wx2@2 | rx2@2rx1@1"));
        var unversioned = new ReadWriteRegisterJudge().Judge(Read("wx1 | wx2 | rx1ry")).Judgement;
        Assert.Equal((Verdict.Unknown, UnknownReason.NotJudgeable), (unversioned.Verdict, unversioned.Reason));
        Assert.Contains("no version", unversioned.Sentence, StringComparison.Ordinal);
        Assert.Equal(Verdict.Held, Judge("wx1 | rx1"));

        static Verdict Judge(string history) => new ReadWriteRegisterJudge("serializable").Judge(Read(history)).Judgement.Verdict;
    }

    /// <summary>Without versions, only a transaction that reads before it writes reveals the order of two writes.</summary>
    [Theory]
    [InlineData("wx1 | rx1wx2 | rx2", "")]
    [InlineData("wx1 | wx2 | rx1 | rx2", "")]
    [InlineData("!wx1 | rx1", "G1a")]
    [InlineData("wx1wx2 | rx1", "G1b")]
    [InlineData("wx1ry1 | wy1rx1", "G1c")]
    [InlineData("wx1 | rx1wx2rx1", "internal")]
    [InlineData("wx1 | rx1wx2 | rx1wx3", "lost-update G2-item")]
    [InlineData("rxwy1 | rywx1", "G2-item")]
    [InlineData("wx1wy1 | rx1wx2ry1wy2 | rx2ry1", "G-single-item")]
    public void Without_versions_a_read_before_a_write_reveals_the_order_of_the_writes(string history, string anomalies)
    {
        var operations = Read(history);
        Assert.True(UnversionedRegisterJudge.Fits(operations));
        var found = new UnversionedRegisterJudge().Judge(operations);
        Assert.Equal(anomalies, string.Join(' ', found.Anomalies.Select(each => each.Name)));
        Assert.Equal(anomalies.Length == 0 ? Verdict.Held : Verdict.Violated, found.Judgement.Verdict);
    }

    /// <summary>Versions carry more information than values, so they must reveal every anomaly that values do.</summary>
    [Fact]
    public void Every_anomaly_that_is_found_without_versions_is_also_found_with_them()
    {
        var violated = 0;
        for (var seed = 0; seed < 700; seed++)
        {
            if (AsRegisters(RandomHistories.Of(seed, isReadAtEnd: true)) is not { } registers)
                continue;
            var bare = registers.Select(each => each with
            {
                Output = new Transaction([.. each.Output.Select(step => step with { Version = null })]),
            }).ToArray();
            if (new UnversionedRegisterJudge("serializable").Judge(bare).Judgement is not { Verdict: Verdict.Violated } found)
                continue;
            violated++;
            Assert.True(
                new ReadWriteRegisterJudge("serializable").Judge(registers).Judgement.Verdict == Verdict.Violated,
                $"Seed {seed}: {found.Sentence}\n{string.Join('\n', registers)}");
        }

        output.WriteLine($"{violated} violated");
        Assert.InRange(violated, 20, 700);
    }

    /// <summary>
    /// A register with versions carries as much information as a list, so the checkers agree at every level. The exception is an unanswered
    /// transaction: a list may show that it committed, while a register has been overwritten.
    /// </summary>
    [Fact]
    [FullTier]
    public void Versioned_registers_get_the_same_verdicts_as_lists()
    {
        var compared = 0;
        for (var seed = 0; seed < 700; seed++)
        {
            var lists = RandomHistories.Of(seed, isReadAtEnd: true);
            if (AsRegisters(lists) is not { } registers)
                continue;
            compared++;
            foreach (var model in IsolationLevels.All)
            {
                var list = new ListAppendJudge(model).Judge(lists).Judgement;
                var register = new ReadWriteRegisterJudge(model).Judge(registers).Judgement;
                var isSame = (list.Verdict == Verdict.Violated) == (register.Verdict == Verdict.Violated);
                var mayMiss = list.Verdict == Verdict.Violated && lists.Any(each => each.Outcome == OperationOutcome.Unknown);
                Assert.True(
                    isSame || mayMiss,
                    $"Seed {seed}, {model}.\nList: {list.Sentence}\nRegister: {register.Sentence}\n{string.Join('\n', registers)}");
            }
        }

        output.WriteLine($"{compared} compared");
        Assert.InRange(compared, 150, 700);
    }

    /// <summary>
    /// The same history with registers. Null if only a list can show it: a read of the transaction's own earlier appends, or of failed
    /// ones.
    /// </summary>
    private static Operation[]? AsRegisters(Operation[] lists)
    {
        var end = lists[^1].Output.ToDictionary(step => step.Key, step => step.List!.ToArray(), StringComparer.Ordinal);
        var writerOf = lists.SelectMany((each, index) => each.Input.Where(step => step.Function == MicroFunction.Append).Select(step => (step.Value!.Value, index)))
            .ToDictionary();
        if (end.Values.Any(list => list.Any(value => lists[writerOf[value]].Outcome == OperationOutcome.Failed)))
            return null;
        foreach (var steps in lists.Select(each => each.Output))
        {
            if (steps.Where((step, index) => step.Function == MicroFunction.Read && steps.Take(index).Any(before =>
                before.Function == MicroFunction.Append && string.Equals(before.Key, step.Key, StringComparison.Ordinal))).Any())
                return null;
        }

        return [.. lists.Select(each => each with
        {
            Input = new Transaction([.. each.Input.Select(step => step.Function == MicroFunction.Append ? MicroOperation.Write(step.Key, step.Value!.Value) : step)]),
            Output = new Transaction([.. each.Output.Select(step => step.Function == MicroFunction.Append
                ? MicroOperation.Write(step.Key, step.Value!.Value, VersionOf(step.Key, step.Value.Value))
                : step.List!.Count == 0
                    ? MicroOperation.Read(step.Key, null, 0)
                    : MicroOperation.Read(step.Key, step.List[^1], VersionOf(step.Key, step.List[^1])))]),
        })];

        long VersionOf(string key, long value) =>
            end[key].Take(Array.IndexOf(end[key], value) + 1).Select(each => writerOf[each]).Distinct().Count();
    }

    private static Operation[] Read(string history) => [.. history.Split('|', StringSplitOptions.TrimEntries).Select((text, index) =>
    {
        var told = new List<MicroOperation>();
        var outcome = text[0] switch { '!' => OperationOutcome.Failed, '?' => OperationOutcome.Unknown, _ => OperationOutcome.Ok };
        for (var at = outcome == OperationOutcome.Ok ? 0 : 1; at < text.Length;)
        {
            var (function, key) = (text[at], text[at + 1].ToString());
            at += 2;
            var value = Digit();
            at += at < text.Length && text[at] == '@' ? 1 : 0;
            told.Add(new MicroOperation(function == 'w' ? MicroFunction.Write : MicroFunction.Read, key, value, null) { Version = text[at - 1] == '@' ? Digit() : null });

            long? Digit() => at < text.Length && char.IsAsciiDigit(text[at]) ? text[at++] - '0' : null;
        }

        var asked = told.Select(step => step.Function == MicroFunction.Read ? MicroOperation.Read(step.Key) : step with { Version = null });
        return new Operation("", index, new Transaction([.. asked]), new Transaction([.. told]), index, 1_000 + index, outcome);
    })];
}
