using System.Text.Json.Nodes;
using ActorDist.Harness.Checking;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.CasRegister;
using Xunit;

namespace ActorDist.Lab.Tests.Judging;

/// <summary>Every checker returns a verdict for any history. It never crashes, and each violation has a witness.</summary>
public sealed class HistoryCheckersSpec
{
    private static readonly HistoryReading Reading = new(Initial: null, FailedCas.Observation, NilRead.Observation);

    public static TheoryData<string> Names => [.. HistoryCheckers.Names];

    [Theory]
    [FullTier]
    [MemberData(nameof(Names))]
    public void Should_end_with_a_verdict(string name)
    {
        const int Histories = 400;
        for (var seed = 0; seed < Histories; seed++)
        {
            var history = Of(name, new Random(seed));
            var judgement = HistoryCheckers.Run(name, history, Reading, TestContext.Current.CancellationToken);
            Assert.Equal(judgement.Verdict == Verdict.Violated, judgement.Witness.Count > 0);
            Assert.Equal(judgement.Verdict == Verdict.Unknown, judgement.Reason != UnknownReason.None);
            Assert.NotEmpty(judgement.Sentence);
        }
    }

    [Fact]
    public void Should_show_text_values_in_the_verdict()
    {
        var events = HistoryFile.Read([.. "0 :invoke :write \"red\"\n0 :ok :write \"red\"\n0 :invoke :read nil\n0 :ok :read \"blue\""u8]);
        var judgement = HistoryCheckers.Run("cas-register", events, Reading, TestContext.Current.CancellationToken);
        Assert.Contains("could only hold \"red\"", judgement.Sentence, StringComparison.Ordinal);
        Assert.Equal("read returned \"blue\"", judgement.Witness[^1].Text);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Should_not_hold_if_nothing_was_answered(string name) => Assert.All(Enumerable.Range(0, 10), seed => Assert.Equal(
        Verdict.Unknown,
        HistoryCheckers.Run(name, Of(name, new Random(seed)).FindAll(each => each.Type == EventType.Invoke), Reading, TestContext.Current.CancellationToken).Verdict));

    [Fact]
    public void Should_not_hold_if_an_echo_was_not_answered() => Assert.Equal(Verdict.Unknown, HistoryCheckers.Run(
        "echo", HistoryFile.Read([.. "0 :invoke :echo 1\n0 :ok :echo 1\n0 :invoke :echo 2"u8]), Reading, TestContext.Current.CancellationToken).Verdict);

    [Fact]
    public void Should_not_hold_if_one_key_was_last_seen_unconverged()
    {
        var events = new List<HistoryEvent>();
        Add("a", "add", 5);
        Add("a", "read", 5);
        Add("b", "add", 5);
        Add("b", "read", 0);
        Add("b", "read", 0, EventType.Fail);

        Assert.Equal(Verdict.Unknown, HistoryCheckers.Run("eventual-counter", events, Reading, TestContext.Current.CancellationToken).Verdict);

        void Add(string key, string function, long value, EventType end = EventType.Ok)
        {
            foreach (var type in new[] { EventType.Invoke, end })
                events.Add(new HistoryEvent(events.Count, events.Count, 0, type, function, key, value, Error: null));
        }
    }

    /// <summary>A few operations of three processes; more than usual fail, get no reply, or are still open at the end.</summary>
    private static List<HistoryEvent> Of(string name, Random random)
    {
        var events = new List<HistoryEvent>();
        var next = 0;
        var waiting = new List<(int Process, string Function, string? Value, string? Reply)>();
        for (var operation = 0; operation < random.Next(1, 9) || waiting.Count > 0; operation++)
        {
            if (operation < 8 && waiting.Count < 3)
            {
                var process = next++;
                var (function, value, reply) = Operation(name, random, next);
                waiting.Add((process, function, value, reply));
                Add(process, EventType.Invoke, function, value);
            }

            if (random.Next(2) == 0 || operation >= 8)
            {
                var done = waiting[random.Next(waiting.Count)];
                waiting.Remove(done);
                if (random.Next(8) == 0)
                    continue;
                var type = (EventType)(1 + Math.Min(2, random.Next(9) / 3 * random.Next(2)));
                Add(done.Process, type, done.Function, type == EventType.Ok ? done.Reply : done.Value);
            }
        }

        return events;

        void Add(int process, EventType type, string function, string? value) => events.Add(new HistoryEvent(
            events.Count, null, process, type, function, null, value is null ? null : JsonNode.Parse(value), null));
    }

    private static (string Function, string? Value, string? Reply) Operation(string name, Random random, int next)
    {
        string Any() => random.Next(3).ToString();
        string List(int length) => $"[{string.Join(',', Enumerable.Range(1, 8).Where(_ => random.Next(8) < length))}]";
        if (IsRegister(name))
        {
            return random.Next(name is "cas-register" or "sequential" ? 3 : 2) switch
            {
                0 => ("read", null, random.Next(3) == 0 ? null : Any()),
                1 => Same("write", next.ToString()),
                _ => Same("cas", $"[{Any()},{next}]"),
            };
        }

        return (name, random.Next(3)) switch
        {
            ("key-value", 0) => ("put", $"\"{next}\"", $"\"{next}\""),
            ("key-value", 1) => ("append", "\"a\"", "\"a\""),
            ("key-value", _) => ("get", null, $"\"{Any()}\""),
            ("versioned-register", 0) => ("put", $$"""{"value":"{{next}}"}""", $$"""{"status":"ok","version":{{Any()}}}"""),
            ("versioned-register", 1) => ("delete", null, """{"status":"not-found"}"""),
            ("versioned-register", _) => ("get", null, $$"""{"status":"ok","value":"{{Any()}}","version":{{Any()}}}"""),
            ("mutex", 0) => ("acquire", null, null),
            ("mutex", _) => ("release", null, null),
            ("fenced-lock", 0) => ("release", Any(), Any()),
            ("fenced-lock", _) => ("acquire", null, Any()),
            ("fifo-queue" or "unordered-queue", 0) => ("dequeue", null, random.Next(2) == 0 ? null : Any()),
            ("fifo-queue" or "unordered-queue", _) => ("enqueue", next.ToString(), next.ToString()),
            ("set" or "set-full" or "eventual-set", 0) => ("read", null, List(4)),
            ("set" or "set-full" or "eventual-set", _) => ("add", next.ToString(), next.ToString()),
            ("counter" or "counter-bounds" or "eventual-counter", 0) => ("read", null, Any()),
            ("counter" or "counter-bounds" or "eventual-counter", _) => ("add", next.ToString(), next.ToString()),
            ("multi-register" or "rw-register", 0) => ("txn", """[["r","x",null],["r","y",null]]""", $"""[["r","x",{Any()}],["r","y",null]]"""),
            ("multi-register" or "rw-register", _) => Same("txn", $"""[["w","x",{next}],["w","y",{next}]]"""),
            ("bank", 0) => Same("transfer", """{"from":0,"to":1,"amount":1}"""),
            ("bank", _) => ("read", null, $$"""{"0":{{Any()}},"1":{{Any()}}}"""),
            ("long-fork", _) => ("read", """[["r","x",null],["r","y",null]]""", $"""[["r","x",{Any()}],["r","y",null]]"""),
            ("echo", _) => ("echo", Any(), Any()),
            ("unique-ids", _) => ("generate", null, Any()),
            ("log", 0) => ("send", $"""[["send","x",{next}]]""", $"""[["send","x",[{Any()},{next}]]]"""),
            ("log", 1) => ("poll", """[["poll"]]""", $$"""[["poll",{"x":[[{{Any()}},{{Any()}}],[{{Any()}},{{Any()}}]]}]]"""),
            ("log", _) => ("assign", """["x"]""", """["x"]"""),
            (_, 0) => ("txn", """[["r","x",null],["r","y",null]]""", $"""[["r","x",{List(3)}],["r","y",{List(3)}]]"""),
            _ => Same("txn", $"""[["append","x",{next}],["append","y",{next}]]"""),
        };

        static (string, string?, string?) Same(string function, string value) => (function, value, value);
    }

    private static bool IsRegister(string name) => name is "cas-register" or "sequential" or "causal" or "causal-convergence" or "fresh-reads"
        or "read-your-writes" or "monotonic-reads" or "monotonic-writes" or "writes-follow-reads";
}
