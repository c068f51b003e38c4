using Xunit;

namespace ActorDist.SystemTests.AppTests;

/// <summary>Each exercise fails as its page shows, passes with its solution, and fails with fixes that only look right.</summary>
[FullTier]
public sealed class ActorExercisesSpec : IDisposable
{
    private const string Command = "./scripts/lab.sh test --simulate --app examples/plain-akka/";
    private const string Quorum = "start/quorum";
    private const string VectorClock = "start/vector-clock";
    private const string Once = "app";
    private const string Missing = "(is lost|was stale)";
    private const string Majority = "++_replies > replicas.Length / 2";
    private const string Comparison = "Entries.Values.Sum() >= other.Entries.Values.Sum()";
    private const string Add = "_counter.Tell(new AddServers(_hasAdded ? 0 : request.Servers));";
    private const string Record = "_store.Tell(new Put(_key, \"executed\", VectorClock.Empty));";

    private readonly ExampleCopy _copy = new("plain-akka");

    public static TheoryData<string> Exercises => [Quorum, VectorClock, Once];

    public void Dispose() => _copy.Dispose();

    [Theory]
    [MemberData(nameof(Exercises))]
    public async Task The_start_fails_as_the_page_shows(string exercise)
    {
        var page = Path.Combine(Script.Root, "docs/learn/exercises/actors.md");
        var lines = (await File.ReadAllLinesAsync(page, TestContext.Current.CancellationToken))
            .SkipWhile(line => !string.Equals(line, Command + exercise, StringComparison.Ordinal)).ToList();

        var run = await _copy.SimulateAsync(exercise);

        Assert.Equal(Shape(lines.First(line => line.StartsWith("violated", StringComparison.Ordinal))), Shape(run.Verdict));
        Assert.Equal(1, run.ExitCode);
    }

    [Fact]
    public async Task The_diagram_of_the_quorum_shows_a_reply_before_any_other_replica_has_the_write()
    {
        var messages = (await _copy.SimulateAsync(Quorum)).Messages;

        var reply = Assert.Single(messages, row => $"{row["text"]}".StartsWith("Found:", StringComparison.Ordinal));
        var stores = messages.Where(row => $"{row["text"]}".StartsWith("Store:", StringComparison.Ordinal));
        Assert.Single(stores, store => (double?)store["received"] < (double)reply["sent"]!);
    }

    [Theory]
    [InlineData(VectorClock, @"(?s)PUT /values/(\d+) \((\d+)\).*Store:.*PUT /values/\1 \((?!\2).*Put:")]
    [InlineData(Once, "(?s)AddServers:.*was killed.*AddServers:")]
    public async Task The_diagram_shows_both_requests_that_make_the_flaw(string exercise, string pattern) =>
        Assert.Matches(pattern, string.Join('\n', (await _copy.SimulateAsync(exercise)).Messages.Select(row => row["text"])));

    [Theory]
    [MemberData(nameof(Exercises))]
    public async Task The_solution_holds(string exercise) => (await RunAsync(exercise, "solved")).AssertHeld();

    [Theory]
    [InlineData(Majority, "++_replies > replicas.Length / 2 || request is Store", Missing)]
    [InlineData(Majority, "++_replies == replicas.Length", "could reach a majority")]
    [InlineData("_merged.Merge(siblings)", "siblings", Missing)]
    public async Task A_quorum_fails_if_it_is_only_for_reads_or_waits_for_all_or_does_not_merge(string from, string to, string reason)
    {
        _copy.Edit("app/QuorumRequest.cs", from, to);

        (await RunAsync(Quorum, "app")).AssertViolated(reason);
    }

    [Fact]
    public async Task A_quorum_of_the_reachable_members_fails()
    {
        const string State = "Akka.Cluster.Cluster.Get(Context.System).State";
        _copy.Edit("app/QuorumRequest.cs", Majority, $"++_replies > ({State}.Members.Count - {State}.Unreachable.Count) / 2");

        (await RunAsync(Quorum, "app")).AssertViolated(Missing);
    }

    [Theory]
    [InlineData("Entries.Count > 0 && Entries.All(entry => entry.Value >= other[entry.Key])", "is lost")]
    [InlineData("other.Entries.Any(entry => this[entry.Key] >= entry.Value)", "is lost")]
    [InlineData("other.Entries.All(entry => this[entry.Key] > entry.Value)", "has replaced")]
    public async Task A_clock_fails_if_it_skips_missing_entries_or_accepts_any_entry_or_compares_strictly(string comparison, string reason)
    {
        _copy.Edit("start/vector-clock/VectorClock.cs", Comparison, comparison);

        (await RunAsync(VectorClock, "start/vector-clock")).AssertViolated(reason);
    }

    [Fact]
    public async Task An_entity_that_writes_its_record_first_loses_a_request()
    {
        _copy.Edit("app/RequestEntity.cs", Record, "Self.Tell(new Found([], VectorClock.Empty));");
        _copy.Edit("app/RequestEntity.cs", Add, Record);
        _copy.Edit("app/RequestEntity.cs", "Receive<ServersAdded>(", $"Receive<Found>(_ => {{ {Add} }});\nReceive<ServersAdded>(");
        _copy.Edit("app/RequestEntity.cs", "_hasAdded ? 0 : ", "");

        (await RunAsync(Once, "app")).AssertViolated("is lost");
    }

    [Fact]
    public async Task An_entity_that_sends_both_writes_at_once_fails()
    {
        _copy.Edit("app/RequestEntity.cs", Record, "Self.Tell(new Found([], VectorClock.Empty));");
        _copy.Edit("app/RequestEntity.cs", Add, $"{Add} _store.Tell(new Put(_key, \"executed\", VectorClock.Empty), ActorRefs.NoSender);");

        (await RunAsync(Once, "app")).AssertViolated("(is lost|more than once)");
    }

    /// <summary>The second execution is on another node, which must have its own static fields.</summary>
    [Fact]
    public async Task An_entity_that_remembers_its_requests_in_a_static_field_executes_one_twice()
    {
        _copy.Edit("app/RequestEntity.cs", "private bool _hasAdded;", "private bool _hasAdded; static HashSet<string> Added = [];");
        _copy.Edit("app/RequestEntity.cs", "_hasAdded ? 0 :", "!Added.Add(request.Id) ? 0 :");

        (await RunAsync(Once, "app")).AssertViolated("more than once");
    }

    [Fact]
    public async Task A_node_that_cannot_start_is_unknown()
    {
        _copy.Edit("app/Program.cs", "app.MapRoutes();", "if (node == 2) throw new FormatException(\"a typing error\");");

        var run = await RunAsync(Once, "app");

        Assert.StartsWith("unknown: A node did not start", run.Verdict, StringComparison.Ordinal);
        Assert.Contains("a typing error", run.Details, StringComparison.Ordinal);
        Assert.Equal(3, run.ExitCode);
    }

    /// <summary>The kind of violation. Its keys and counts change with the build.</summary>
    private static string Shape(string verdict) => string.Join(':', verdict.Split(':').Take(2));

    private Task<LabTestRun> RunAsync(string exercise, string project) => _copy.SimulateAsync(project, "--check", _copy[exercise]);
}
