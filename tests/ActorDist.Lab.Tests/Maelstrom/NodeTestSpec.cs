using System.CommandLine;
using ActorDist.Course.Maelstrom;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Tests.Maelstrom.Samples;
using ActorDist.Verification.Histories;
using Xunit;
using Verdict = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Lab.Tests.Maelstrom;

/// <summary>Runs <c>lab node test</c> on correct and broken nodes, in virtual time. Options that are not given have their defaults.</summary>
public sealed class NodeTestSpec
{
    private static readonly string[] FirstMiddleLast = ["n1", "n3", "n5"];

    public static TheoryData<string> Workloads => [.. AllWorkloads.Names];

    public static TheoryData<string, string> Defects =>
        [.. AllWorkloads.Names.SelectMany(workload => DefectsOf(workload).Select(defect => (workload, defect)))];

    [Theory]
    [MemberData(nameof(Workloads))]
    public void Should_pass_a_correct_node(string workload)
    {
        Expect(Verdict.Held, Run($"-w {workload}"));
        Expect(Verdict.Held, Run($"-w {workload} --nemesis partition,pause --latency 5 --concurrency 2n"));
    }

    [Theory]
    [InlineData(20, Verdict.Violated)]
    [InlineData(22, Verdict.Violated)]
    [InlineData(11, Verdict.Held)]
    public void A_node_may_reject_a_valid_cas_only_with_an_error_that_says_nothing_about_the_value(int code, Verdict verdict) =>
        Expect(verdict, Run("-w lin-kv --node-count 1 --concurrency 1 --rate 100", $"cas-error-{code}"));

    [Theory]
    [FullTier]
    [MemberData(nameof(Defects))]
    public void Should_catch_a_defect_on_any_one_node(string workload, string defect) => Assert.All(FirstMiddleLast, node =>
    {
        var result = Run($"-w {workload}", defect, node);

        Expect(Verdict.Violated, result);
        Assert.Equal(defect is "numbers-as-text" or "nests-reply" or "commits-ahead", result.Judgements.ContainsKey(NodeTestResult.Protocol));
        Assert.False(result.Judgements.ContainsKey(NodeTestResult.Running));
    });

    [Theory]
    [InlineData("-w broadcast --node-count 5", "ignores-gossip", "n0", "n1", "n2", "n3")]
    [InlineData("-w broadcast --concurrency 1", "ignores-gossip", "n5")]
    [InlineData("-w g-counter", "plain-seq-kv-read")]
    [InlineData("-w g-counter", "adds-noise")]
    [InlineData("-w kafka", "only-offset-0")]
    [InlineData("-w lin-kv --node-count 3", "reads-99", "n1", "n2")]
    [InlineData("-w lin-kv --node-count 3 --concurrency 13", "reads-99", "n2")]
    [InlineData("-w echo --nemesis partition,kill", "answers-one-in-ten")]
    public void Should_catch_defects_in_other_setups(string options, string defect, params string[] nodes) =>
        Expect(Verdict.Violated, Run(options, defect, nodes));

    [Theory]
    [InlineData("unique-ids")]
    [InlineData("broadcast")]
    [InlineData("g-counter")]
    [InlineData("lin-kv")]
    [InlineData("txn-list-append")]
    [InlineData("kafka")]
    public void Should_be_unknown_if_a_node_stops_answering(string workload) =>
        Expect(Verdict.Unknown, Run($"-w {workload}", "stalls", "n3"), "The final reads did not succeed on n3.");

    [Fact]
    public void Should_be_unknown_if_nothing_succeeds_after_healing() =>
        Expect(Verdict.Unknown, Run("-w lin-kv --nemesis partition", "stalls"), "No operation succeeded on n1 after the faults were healed.");

    [Theory]
    [InlineData("-w echo --node-count 1 --nemesis partition", "The fault 'partition' had no observed effect: a single node")]
    [InlineData("-w broadcast --nemesis isolate --rate 0", "The fault 'isolate' had no observed effect")]
    public void Should_be_unknown_if_a_fault_had_no_effect(string options, string reason) => Expect(Verdict.Unknown, Run(options), reason);

    [Theory]
    [InlineData("-w echo --nemesis kill,pause")]
    [InlineData("-w unique-ids --nemesis partition --availability total")]
    [InlineData("-w unique-ids --nemesis kill,pause --time-limit 5 --rate 50")]
    [InlineData("-w broadcast --nemesis cut,isolate,ring,bridge,one-way,loss,slow")]
    public void Should_fit_every_requested_fault_into_the_run(string options) => Expect(Verdict.Held, Run(options));

    [Theory]
    [InlineData("greets-on-init")]
    [InlineData("greets-on-topology")]
    public void Should_deliver_greetings_to_nodes_that_start_late(string behaviour) =>
        Expect(Verdict.Held, Run("-w broadcast --node-count 25 --time-limit 5", behaviour));

    [Theory]
    [InlineData("-w echo")]
    [InlineData("-w broadcast --latency 3000")]
    public void Should_be_unknown_if_cancelled(string options) =>
        Expect(Verdict.Unknown, RunUntil(TimeSpan.FromSeconds(20), options, defect: null, []), "The test was cancelled.");

    [Fact]
    public void Should_usually_poll_one_log_as_maelstrom_does()
    {
        var polls = Run("-w kafka --rate 50").Events.Where(each => each is { Function: "poll", Type: EventType.Ok }).ToArray();

        Assert.InRange(polls.Count(poll => poll.Value![0]![1]!.AsObject().Count == 1) / (double)polls.Length, 0.5, 0.85);
    }

    [Theory]
    [InlineData("Unknown option '--nemisis'. Did you mean '--nemesis'?", "--nemisis", "partition")]
    [InlineData("Did you mean '--time-limit'?", "node.py", "--timelimit=5", "--", "--verbose")]
    [InlineData("Did you mean '--nemesis'?", "\u2014nemesis", "partition")]
    public async Task Should_reject_an_unknown_option(string error, params string[] words)
    {
        await using var errors = new StringWriter();

        var exit = await Parse(words).InvokeAsync(new InvocationConfiguration { Error = errors }, TestContext.Current.CancellationToken);

        Assert.Equal(2, exit);
        Assert.Contains(error, errors.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-u")]
    [InlineData("-jar")]
    [InlineData("--frobnicate")]
    public void An_option_that_resembles_no_lab_option_is_passed_to_the_node_with_a_note(string option)
    {
        var parsed = Parse(option, "node.py");

        Assert.Null(StrayOptions.Find(parsed, parsed.CommandResult.Command.Arguments[0]));
        Assert.Contains(option, StrayOptions.Note(parsed, parsed.CommandResult.Command.Arguments[0]), StringComparison.Ordinal);
        Assert.Equal([option, "node.py"], NodeCommand.Options(parsed).Arguments, StringComparer.Ordinal);
    }

    [Fact]
    public void Should_pass_options_after_the_dashes_to_the_node()
    {
        var parsed = Parse("node.py", "--", "--nemisis", "-v");

        Assert.Null(StrayOptions.Find(parsed, parsed.CommandResult.Command.Arguments[0]));
        Assert.Equal(["node.py", "--nemisis", "-v"], NodeCommand.Options(parsed).Arguments, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("--nodes", "")]
    [InlineData("--nodes", ",")]
    [InlineData("--consistency-models", "")]
    public void Should_reject_an_empty_list(string option, string value) =>
        Assert.StartsWith($"{option} requires at least one name", Assert.Single(Parse(option, value).Errors).Message, StringComparison.Ordinal);

    private static string[] DefectsOf(string workload) => workload switch
    {
        "echo" => ["repeats-first-reply", "changes-case", "answers-one-in-ten", "rejects-one", "nests-reply"],
        "unique-ids" => ["constant", "wraps-around", "shares-prefix", "coarse-clock"],
        "broadcast" or "g-set" => ["ignores-gossip", "never-gossips", "forgets-oldest", "invents-element", "numbers-as-text"],
        "g-counter" or "pn-counter" => ["adds-noise", "caches-reads", "loses-one-add", "repeats-one-add", "numbers-as-text"],
        "lin-kv" => ["reads-99", "caches-reads", "loses-writes", "cas-does-not-compare", "numbers-as-text"],
        "kafka" => ["only-offset-0", "hides-first", "hides-last", "skips-one", "loses-writes", "commits-ahead", "numbers-as-text"],
        _ => ["stale-reads", "loses-writes", "aborts-after-commit", "misses-own-writes", "numbers-as-text"],
    };

    private static ParseResult Parse(params string[] words) => NodeCommand.Create().Parse(["test", "--bin", "sample", .. words]);

    /// <summary>Runs a test with the defect on the given nodes, or on all of them if none is given.</summary>
    private static NodeTestResult Run(string commandLine, string? defect = null, params string[] nodes) =>
        RunUntil(Timeout.InfiniteTimeSpan, commandLine, defect, nodes);

    private static NodeTestResult RunUntil(TimeSpan cancelAt, string commandLine, string? defect, string[] nodes)
    {
        var options = NodeCommand.Options(Parse(commandLine.Split(' ')));
        var (time, launches) = (new VirtualTime(), 0);
        var run = new RunRecorder(new DemoTimeline(silent: true), () => time.GetElapsedTime(0));
        var test = new NodeTest(options, (output, _) => new SampleNode(options.Workload, DefectOf, launches++, time, output), run, "", time);
        using var cancellation = new CancellationTokenSource(cancelAt, time);
        return time.Run(() => test.RunAsync(cancellation.Token));

        string? DefectOf(string node) => nodes.Length == 0 || nodes.Contains(node, StringComparer.Ordinal) ? defect : null;
    }

    private static void Expect(Verdict verdict, NodeTestResult result, string reason = "") => Assert.True(
        result.Worst.Verdict == verdict && result.Worst.Sentence.Contains(reason, StringComparison.Ordinal),
        $"{result.Worst.Verdict}: {result.Worst.Sentence}");
}
