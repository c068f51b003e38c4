using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.Counter;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Counters;
using ActorDist.Verification.Workloads.Logs;
using ActorDist.Verification.Workloads.Replies;
using ActorDist.Verification.Workloads.Sets;
using Xunit;
using static ActorDist.Verification.Tests.Linearizability.Notation;

namespace ActorDist.Verification.Tests.Workloads;

/// <summary>The checkers for small replicated services: echo, unique IDs, counters and logs.</summary>
public sealed class ReplicatedServiceTests
{
    [Theory]
    [InlineData("hello", null)]
    [InlineData("hullo", "other-reply")]
    public void An_echo_must_equal_its_request(string answer, string? anomaly) =>
        Expect(anomaly, new EchoJudge().Judge([Ok(0, 1, 2, "hello", answer), Unknown<string, string>(1, 1, "never")]));

    [Theory]
    [InlineData("1", "2", null)]
    [InlineData("[1,\"a\"]", "[1,\"a\"]", "duplicate")]
    public void No_id_is_given_twice(string one, string other, string? anomaly) =>
        Expect(anomaly, new UniqueIdJudge().Judge([Ok(0, 1, 2, "null", one), Ok(1, 1, 3, "null", other), Failed<string, string>(2, 1, 2, "null")]));

    [Fact]
    public void A_history_with_too_few_replies_is_unknown()
    {
        Assert.Equal(UnknownReason.NothingTested, new EchoJudge().Judge([]).Reason);
        Assert.Equal(UnknownReason.NothingTested, new UniqueIdJudge().Judge([Ok(0, 1, 2, "null", "1")]).Reason);
        Assert.Equal(UnknownReason.NothingTested, new LogJudge().Judge([]).Reason);
        Assert.Equal(UnknownReason.NothingTested, new EventualCounterJudge().Judge([Ok<CounterInput, long?>(0, 5, 9, CounterInput.Add(1), null), Read(1, 1, 0)]).Reason);
    }

    /// <summary>
    /// 5 was added, and the additions of -3 and 10 are unknown. So the final value may be 2, 5, 12 or 15, whatever earlier reads returned.
    /// </summary>
    [Theory]
    [InlineData(2, null)]
    [InlineData(5, null)]
    [InlineData(12, null)]
    [InlineData(15, null)]
    [InlineData(3, "impossible-sum")]
    [InlineData(7, "impossible-sum")]
    public void A_final_read_matches_the_additions(long sum, string? anomaly) => Expect(anomaly, new EventualCounterJudge().Judge(
    [
        Ok<CounterInput, long?>(0, 1, 10, CounterInput.Add(5), null),
        Unknown<CounterInput, long?>(1, 2, CounterInput.Add(-3)),
        Unknown<CounterInput, long?>(2, 3, CounterInput.Add(10)),
        Failed<CounterInput, long?>(3, 3, 4, CounterInput.Add(1)),
        Read(4, 5, 99),
        Read(4, 20, 0),
        Read(4, 30, sum),
    ]));

    /// <summary>
    /// <c>0s5@1</c>: process 0 sent 5 and got offset 1. <c>0p5@1,6@2</c>: it polled these messages. <c>0a</c>: it was reassigned.
    /// <c>0!5</c>: its send failed. <c>0?5</c>: the outcome of its send is unknown.
    /// </summary>
    [Theory]
    [InlineData("0s5@0 0s6@1 1p5@0,6@1", null)]
    [InlineData("0s5@0 0s6@4 1p5@0 1p6@4", null)]
    [InlineData("0s5@0 0s6@1 1p5@0 1a 1p5@0,6@1", null)]
    [InlineData("0?5 1p5@0", null)]
    [InlineData("0s5@0 2p5@0 2p 1s6@1 2p6@1", null)]
    [InlineData("0s5@0 1s6@1 2p5@0 2p", "unseen")]
    [InlineData("0s5@0 2p", "unseen")]
    [InlineData("1p5@0 0s5@0", "garbage-read")]
    [InlineData("0s5@0 1p5@0,7@1", "garbage-read")]
    [InlineData("0!5 1p5@0", "aborted-read")]
    [InlineData("0s5@0 0?6 1p5@0,6@0", "inconsistent-offsets")]
    [InlineData("0s5@0 1p5@0,5@1", "duplicate")]
    [InlineData("0s5@0 0s6@1 1p6@1 1p5@0", "nonmonotonic-poll")]
    [InlineData("0s5@1 0s6@0 1p6@0,5@1", "nonmonotonic-send")]
    [InlineData("0s5@0 1s6@1 0s7@2 2p5@0,7@2", "poll-skip")]
    [InlineData("0s5@0 1s6@1 2p6@1", "lost-write")]
    public void A_log_is_read_in_order_and_whole(string text, string? anomaly) =>
        Expect(anomaly, new LogJudge().Judge([.. text.Split(' ').Select((each, index) => Step(each, 2 * index))]));

    [Fact]
    public void A_log_with_a_message_that_was_sent_twice_cannot_be_checked() =>
        Assert.Equal(UnknownReason.NotJudgeable, new LogJudge().Judge([Step("0s5@0", 0), Step("1s5@1", 2)]).Reason);

    [Theory]
    [InlineData("0s5@0 1s6@1 2p5@0")]
    [InlineData("0s5@0 2p5@0 2p 1s6@1")]
    public void A_log_that_was_not_polled_to_its_end_is_unknown(string text) => Assert.Equal(
        UnknownReason.NothingTested, new LogJudge().Judge([.. text.Split(' ').Select((each, index) => Step(each, 2 * index))]).Reason);

    [Fact]
    public void Null_in_a_poll_reply_is_an_empty_list()
    {
        new LogCodec().ReadOutput(Reply("""[["poll", {"a": null, "b": [[0, 7]]}]]"""), new LogInput(LogFunction.Poll), out var output);

        Assert.Equal([new LogEntry("b", 0, 7)], output.Entries);
    }

    [Theory]
    [InlineData("""{"type":"echo_ok","in_reply_to":1,"echo":4}""", null)]
    [InlineData("""{"type":"echo_ok","in_reply_to":1,"echo":"4"}""", "other-reply")]
    [InlineData("""{"echo":4}""", "other-reply")]
    [InlineData("{4", "other-reply")]
    public void An_echo_history_may_record_the_whole_reply(string reply, string? anomaly) =>
        Expect(anomaly, new EchoJudge().Judge([Ok(0, 1, 2, "4", reply)]));

    [Fact]
    public void The_order_of_fields_does_not_make_an_id_unique() => Assert.Equal(
        new ReplyCodec().ReadInput(Reply("""[{"a": 1, "b": 2}]""")), new ReplyCodec().ReadInput(Reply("""[{"b": 2, "a": 1}]""")));

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_final_read_of_every_process_must_have_the_whole_set(int behind)
    {
        Operation<SetInput, ValueSequence>[] history =
        [
            Ok(3, 1, 2, SetInput.Add(7), ValueSequence.Empty),
            .. Enumerable.Range(0, 3).Select(process =>
                Ok(process, 10 + process, 20, SetInput.Read(), process == behind ? ValueSequence.Empty : ValueSequence.Of([7]))),
        ];
        var judge = new SetFullJudge(mustBeImmediate: false);

        Expect("lost", judge.Judge(history).Judgement);
        Expect(anomaly: null, judge.Judge([.. history, Ok(behind, 30, 31, SetInput.Read(), ValueSequence.Of([7]))]).Judgement);
    }

    [Fact]
    public void A_stale_read_before_a_failed_final_read_is_unknown()
    {
        var counter = new EventualCounterJudge().Judge(
        [
            Ok<CounterInput, long?>(0, 1, 2, CounterInput.Add(5), null), Read(1, 3, 0),
            Failed<CounterInput, long?>(1, 10, 11, CounterInput.Read()), Read(0, 10, 5),
        ]);
        var set = new SetFullJudge(mustBeImmediate: false).Judge(
        [
            Ok(0, 1, 2, SetInput.Add(7), ValueSequence.Empty), Ok(1, 3, 4, SetInput.Read(), ValueSequence.Empty),
            Failed<SetInput, ValueSequence>(1, 10, 11, SetInput.Read()), Ok(0, 10, 11, SetInput.Read(), ValueSequence.Of([7])),
        ]);

        Assert.Equal((Verdict.Unknown, Verdict.Unknown), (counter.Verdict, set.Judgement.Verdict));
    }

    private static HistoryEvent Reply(string json) => new(0, 0, 0, EventType.Ok, "reply", Key: null, JsonNode.Parse(json), Error: null);

    private static Operation<LogInput, LogOutput> Step(string text, int at)
    {
        var process = text[0] - '0';
        LogEntry[] entries = [.. text[2..].Split(',', StringSplitOptions.RemoveEmptyEntries).Where(each => each.Contains('@', StringComparison.Ordinal))
            .Select(each => new LogEntry("k", each[2] - '0', each[0] - '0'))];
        return text[1] switch
        {
            's' => Ok(process, at, at + 1, new LogInput(LogFunction.Send, "k", entries[0].Value), new LogOutput(entries)),
            'p' => Ok(process, at, at + 1, new LogInput(LogFunction.Poll), new LogOutput(entries)),
            'a' => Ok(process, at, at + 1, new LogInput(LogFunction.Assign), LogOutput.Empty),
            '!' => Failed<LogInput, LogOutput>(process, at, at + 1, new LogInput(LogFunction.Send, "k", text[2] - '0')),
            _ => Unknown<LogInput, LogOutput>(process, at, new LogInput(LogFunction.Send, "k", text[2] - '0')),
        };
    }

    private static Operation<CounterInput, long?> Read(int process, long at, long sum) => Ok<CounterInput, long?>(process, at, at + 1, CounterInput.Read(), sum);

    private static void Expect(string? anomaly, Judgement found)
    {
        Assert.True(string.Equals(anomaly, found.Anomaly, StringComparison.Ordinal), $"expected {anomaly}: {found.Anomaly} {found.Sentence}");
        Assert.Equal(anomaly is null ? Verdict.Held : Verdict.Violated, found.Verdict);
    }
}
