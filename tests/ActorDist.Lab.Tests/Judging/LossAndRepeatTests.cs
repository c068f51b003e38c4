using System.Text.Json.Nodes;
using ActorDist.Harness.Checking;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Transactions;
using Xunit;

namespace ActorDist.Lab.Tests.Judging;

/// <summary>Every model of <c>lab judge</c> gets a correct history, one with a lost write and one with a repeated write.</summary>
public sealed class LossAndRepeatTests
{
    private const string Lists = """txn [["append","x",1]] | txn [["append","x",2]] | txn [["append","x",3]] | txn""";
    private const string Sends =
        """send [["send","k",1]] [["send","k",[0,1]]] | send [["send","k",2]] [["send","k",[1,2]]] | poll [["poll"]]""";

    public static TheoryData<string> Models => [.. HistoryCheckers.Names];

    [Theory]
    [MemberData(nameof(Models))]
    public void A_model_passes_the_correct_history_and_neither_the_loss_nor_the_repeat(string model)
    {
        var (start, correct, loss, repeat) = HistoriesOf(model);

        Assert.Equal(Verdict.Held, Judge(model, $"{start} {correct}"));
        Assert.Equal(Verdict.Violated, Judge(model, $"{start} {loss}"));
        Assert.Equal(Verdict.Violated, Judge(model, $"{start} {repeat}"));
    }

    /// <summary>A common start, and three endings. A register shows a repeat as the return of an overwritten value.</summary>
    private static (string Start, string Correct, string Loss, string Repeat) HistoriesOf(string model) => model switch
    {
        "cas-register" or "sequential" or "causal" or "causal-convergence" or "fresh-reads" or "read-your-writes" or "monotonic-reads" =>
            ("write 1 | read 1 | write 2 | read 2 | read", "2", "null", "1"),

        // These two allow any stale read, so only a write that takes effect in the wrong place can violate them.
        "monotonic-writes" => ("write 1 | write 2 | write 3 |", "read@1 1 | read@1 3", "read@1 3 | read@1 2", "read@1 2 | read@1 1"),
        "writes-follow-reads" => (
            "write@2 1 | read 1 | write 2 |", "read@1 2 | write@1 3", "read 3 | write 4 | read@1 4 | write@1 3", "read@1 3 | write@1 3"),

        // This level allows any read of written values. It forbids only that the appends of two transactions interleave.
        "read-uncommitted" => (
            """txn [["append","x",1],["append","y",1]] | txn [["append","x",2],["append","y",2]] | txn""",
            """[["r","x",[1,2]],["r","y",[1,2]]]""",
            """[["r","x",[1,2]],["r","y",[2,1]]]""",
            """[["r","x",[1,2,2]],["r","y",[1,2]]]"""),
        "key-value" => ("""append "a" | append "b" | get""", "\"ab\"", "\"a\"", "\"abb\""),
        "versioned-register" => (
            """increment {"amount":1} {"status":"ok","number":1,"version":1} | increment {"amount":1}""",
            """{"status":"ok","number":2,"version":2}""",
            """{"status":"ok","number":1,"version":1}""",
            """{"status":"ok","number":3,"version":3}"""),
        "multi-register" or "rw-register" =>
            ("""txn [["w","x",1]] | txn [["w","x",2]] | txn""", """[["r","x",2]]""", """[["r","x",null]]""", """[["r","x",1]]"""),
        "mutex" => ("acquire null |", "release null", "acquire null", "release null | release null"),
        "fenced-lock" => ("acquire null 1 |", "release 1 | acquire null 2", "acquire null 2", "release 1 | acquire null 1"),
        "fifo-queue" or "unordered-queue" => ("enqueue 1 | dequeue", "null 1", "null null", "null 1 | dequeue null 1"),
        "set" or "set-full" or "eventual-set" => ("add 1 | add 2 | read", "[1,2]", "[1]", "[1,2,2]"),
        "counter" or "counter-bounds" or "eventual-counter" => ("add 1 | add 2 | read", "3", "1", "5"),
        "unique-ids" => ("generate null 1 | generate null 2 | generate null", "3", "2", "1"),
        "echo" => ("""echo "a" | echo "b" """, "\"b\"", "null", "\"a\""),
        "log" => (
            Sends,
            """[["poll",{"k":[[0,1],[1,2]]}]]""",
            """[["poll",{"k":[[1,2]]}]] | poll [["poll"]] [["poll",{}]]""",
            """[["poll",{"k":[[0,1],[1,2],[2,2]]}]]"""),
        "bank" => (
            """read {"0":2,"1":0} | transfer {"from":0,"to":1,"amount":1} | read""",
            """{"0":1,"1":1}""",
            """{"0":1,"1":0}""",
            """{"0":1,"1":2}"""),
        "long-fork" => (
            """txn [["r",0,1],["r",1,null]] | txn""",
            """[["r",0,1],["r",1,1]]""", """[["r",0,null],["r",1,1]]""", """[["r",0,2],["r",1,1]]"""),
        _ when model is "list-append" || IsolationLevels.All.Contains(model, StringComparer.Ordinal) =>
            (Lists, """[["r","x",[1,2,3]]]""", """[["r","x",[1,2,3]]] | txn [["r","x",[1,3]]]""", """[["r","x",[1,2,2,3]]]"""),
        _ => throw new ArgumentException($"Add histories for {model}.", nameof(model)),
    };

    /// <summary>Each operation is a function with an optional @PROCESS, its argument, and its reply if that differs.</summary>
    private static Verdict Judge(string model, string history)
    {
        List<HistoryEvent> events = [];
        foreach (var words in history.Split('|').Select(operation => operation.Split(' ', StringSplitOptions.RemoveEmptyEntries)))
        {
            var parts = words[0].Split('@');
            var process = parts is [_, var number] ? int.Parse(number, provider: null) : 0;
            Add(process, EventType.Invoke, parts[0], words[1]);
            Add(process, EventType.Ok, parts[0], words[^1]);
        }

        var reading = new HistoryReading(Initial: null, default, default);
        return HistoryCheckers.Run(model, events, reading, TestContext.Current.CancellationToken).Verdict;

        void Add(int process, EventType type, string function, string value) =>
            events.Add(new HistoryEvent(
                events.Count, events.Count, process, type, function, Key: null, JsonNode.Parse(value), Error: null));
    }
}
