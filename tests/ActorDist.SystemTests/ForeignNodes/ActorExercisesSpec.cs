using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>Each exercise fails as its page shows, passes with its solution, and fails with fixes that only look right.</summary>
[FullTier]
public sealed class ActorExercisesSpec : IDisposable
{
    private const string Command = "./scripts/lab.sh node test -w ";
    private const string Majority = "++_replies > replicas.Length / 2";
    private const string Comparison = "Entries.Values.Sum() >= other.Entries.Values.Sum()";
    private const string Add = "_counter.Tell(new AddServers(_hasAdded ? 0 : request.Servers));";
    private const string Record = "_store.Tell(new Put(_key, \"executed\", VectorClock.Empty));";

    private readonly StudentCopy _copy = new();

    public static TheoryData<string> Workloads => ["akka-quorum", "akka-vector-clock", "akka-once"];

    public void Dispose() => _copy.Dispose();

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task The_start_fails_as_the_page_shows(string workload)
    {
        var page = Path.Combine(Script.Root, "docs/learn/exercises/actors.md");
        var lines = (await File.ReadAllLinesAsync(page, TestContext.Current.CancellationToken))
            .SkipWhile(line => !line.StartsWith($"{Command}{workload} ", StringComparison.Ordinal)).ToList();

        var run = await _copy.RunAsync(workload, lines[0].Split("--bin examples/plain-akka/")[1]);

        Assert.Equal(Shape(lines.First(line => line.StartsWith("violated", StringComparison.Ordinal))), Shape(run.Verdict));
        Assert.Equal(1, run.ExitCode);
    }

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task The_solution_holds(string workload)
    {
        var run = await _copy.RunAsync(workload, "solved");

        Assert.Equal("held", run.Verdict);
        Assert.Equal(0, run.ExitCode);
    }

    [Theory]
    [InlineData(Majority, "++_replies > replicas.Length / 2 || request is Store", "It lacks sushi")]
    [InlineData(Majority, "++_replies == replicas.Length", "could reach a majority")]
    [InlineData("_merged.Merge(siblings)", "siblings", "It lacks sushi")]
    public async Task A_quorum_fails_if_it_is_only_for_reads_or_waits_for_all_or_does_not_merge(string from, string to, string reason)
    {
        _copy.Edit("app/QuorumRequest.cs", from, to);

        AssertViolated(reason, await _copy.RunAsync("akka-quorum", "app"));
    }

    [Fact]
    public async Task A_quorum_of_the_reachable_members_fails()
    {
        const string State = "Akka.Cluster.Cluster.Get(Context.System).State";
        _copy.Edit("app/QuorumRequest.cs", Majority, $"++_replies > ({State}.Members.Count - {State}.Unreachable.Count) / 2");

        AssertViolated("It lacks sushi", await _copy.RunAsync("akka-quorum", "app"));
    }

    [Theory]
    [InlineData("Entries.Count > 0 && Entries.All(entry => entry.Value >= other[entry.Key])", "It lacks")]
    [InlineData("other.Entries.Any(entry => this[entry.Key] >= entry.Value)", "It lacks")]
    [InlineData("other.Entries.All(entry => this[entry.Key] > entry.Value)", "has replaced pizza")]
    public async Task A_clock_fails_if_it_skips_missing_entries_or_accepts_any_entry_or_compares_strictly(string comparison, string reason)
    {
        _copy.Edit("start/vector-clock/VectorClock.cs", Comparison, comparison);

        AssertViolated(reason, await _copy.RunAsync("akka-vector-clock", "start/vector-clock"));
    }

    [Fact]
    public async Task An_entity_that_writes_its_record_first_loses_a_request()
    {
        _copy.Edit("app/RequestEntity.cs", Record, "Self.Tell(new Found([], VectorClock.Empty));");
        _copy.Edit("app/RequestEntity.cs", Add, Record);
        _copy.Edit("app/RequestEntity.cs", "Receive<ServersAdded>(", $"Receive<Found>(_ => {{ {Add} }});\nReceive<ServersAdded>(");
        _copy.Edit("app/RequestEntity.cs", "_hasAdded ? 0 : ", "");

        AssertViolated("was not executed", await _copy.RunAsync("akka-once", "app"));
    }

    [Fact]
    public async Task An_entity_that_sends_both_writes_at_once_fails()
    {
        _copy.Edit("app/RequestEntity.cs", Record, "Self.Tell(new Found([], VectorClock.Empty));");
        _copy.Edit("app/RequestEntity.cs", Add, $"{Add} _store.Tell(new Put(_key, \"executed\", VectorClock.Empty), ActorRefs.NoSender);");

        AssertViolated("executed", await _copy.RunAsync("akka-once", "app"));
    }

    /// <summary>The second execution is on another node, which must have its own static fields.</summary>
    [Fact]
    public async Task An_entity_that_remembers_its_requests_in_a_static_field_executes_one_twice()
    {
        _copy.Edit("app/RequestEntity.cs", "private bool _hasAdded;", "private bool _hasAdded; static HashSet<string> Added = [];");
        _copy.Edit("app/RequestEntity.cs", "_hasAdded ? 0 :", "!Added.Add(request.Id) ? 0 :");

        AssertViolated("more than once", await _copy.RunAsync("akka-once", "app"));
    }

    [Fact]
    public async Task A_node_that_cannot_start_is_unknown()
    {
        _copy.Edit("app/Program.cs", "app.MapRoutes();", "if (node == 2) throw new FormatException(\"a typing error\");");

        var run = await _copy.RunAsync("akka-once", "app");

        Assert.Matches("^unknown: .*n2.*a typing error", run.Verdict);
        Assert.Equal(3, run.ExitCode);
    }

    private static void AssertViolated(string reason, NodeTestRun run) => Assert.Matches($"^violated: .*{reason}", run.Verdict);

    private static string Shape(string verdict) => Regex.Replace(verdict, @"\d+", "N", RegexOptions.None, TimeSpan.FromMinutes(1));
}
