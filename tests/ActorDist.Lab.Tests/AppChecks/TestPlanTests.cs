using ActorDist.AppTest.Output;
using ActorDist.AppTest.Runs;
using ActorDist.AppTest.Simulation;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;
using Xunit;
using TestResult = ActorDist.AppTest.Runs.TestResult;

namespace ActorDist.Lab.Tests.AppChecks;

public sealed class TestPlanTests
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Theory]
    [InlineData(null, null, "GET /a", "Describe a write and a read")]
    [InlineData("list", "POST /a/{value}", "GET /a", "There is no model 'list'")]
    [InlineData(null, "/a/{value}", "GET /a", "would change nothing")]
    [InlineData(null, "POST /a/{key}", "GET /a/{key}", "Put {value} into")]
    [InlineData(null, "POST /a/{value}", "GET /a/{key}", "Put {key} into")]
    [InlineData(null, "POST /a/{item}", "GET /a", "unknown placeholder {item}")]
    [InlineData("register", "PUT /a/{id} {value}", "GET /a/{id}", "fits only the model set")]
    [InlineData(null, "POST /a/{guid:guid}/{value}", "GET /a/{guid}", "without a type")]
    [InlineData(null, "POST /a {value}", "GET /a/{id}", "the server's own IDs")]
    [InlineData("siblings", "PUT /a/{key} {value}", "GET /a/{key}", "{context}")]
    public void A_check_that_could_give_no_verdict_is_rejected(string? model, string? write, string read, string cause)
    {
        var plan = new CheckPlan { Model = model, Write = write, Read = read };

        Assert.Contains(cause, Assert.Throws<ClusterException>(() => new CheckDefinition(plan)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Other_calls_inherit_only_the_headers_and_faults_of_the_file()
    {
        var file = new CheckPlan { Model = "counter", Write = "PUT /a", Read = "/a", Field = "sum", Headers = ["A: b"], Faults = ["kill"] };
        var typed = new CheckPlan { Write = "PUT /b", Read = "/b" };

        Assert.Equal(file with { Retry = true }, new CheckPlan { Retry = true }.Over(file));
        Assert.Equal(typed with { Headers = file.Headers, Faults = file.Faults }, typed.Over(file));
    }

    [Fact]
    public void Every_seed_has_every_kind_of_fault_and_kills_every_node()
    {
        var orders = new HashSet<string>(StringComparer.Ordinal);
        for (var seed = 0; seed < 50; seed++)
        {
            var faults = FaultSchedule.Draw(seed, FaultSchedule.Default, rounds: 1, Nodes, Nodes);

            Assert.Equal(FaultSchedule.Default, faults.Select(fault => fault.Kind).Distinct().Order());
            var killed = faults.Where(fault => fault.Kind == FaultKind.Kill).Select(fault => fault.Node);
            Assert.Equal(Nodes, killed.Order(StringComparer.Ordinal), StringComparer.Ordinal);
            Assert.Equal(faults, FaultSchedule.Draw(seed, FaultSchedule.Default, rounds: 1, Nodes, Nodes));
            orders.Add(string.Join(' ', faults.Select(fault => fault.Kind)));
        }

        Assert.InRange(orders.Count, 40, 50);
    }

    [Fact]
    public void Faults_may_be_listed_with_commas_in_any_case()
    {
        Assert.Equal([FaultKind.Kill, FaultKind.Slow, FaultKind.Cut], FaultSchedule.Parse(["Kill, slow", "cut,kill"]));
        Assert.Empty(FaultSchedule.Parse(["none"])!);
        Assert.Contains("'crash'", Assert.Throws<ClusterException>(() => FaultSchedule.Parse(["crash"])).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Minimizing_keeps_only_the_faults_that_the_violation_needs()
    {
        var minimizer = new FaultMinimizer(faults => Task.FromResult(Run(faults)), TimeSpan.FromMinutes(10));

        var shorter = await minimizer.RunAsync(Run([1, 2, 3, 4, 5]));

        Assert.Equal([2, 5], shorter?.Faults);

        static TestResult Run(IReadOnlyList<int> faults) => new(Verdict.Violated, "")
        {
            Kind = faults.Contains(2) && faults.Contains(5) ? ViolationKind.Lost : ViolationKind.Stale,
            Injected = faults,
        };
    }

    [Fact]
    public void The_command_in_a_report_has_no_query_body_header_or_variable()
    {
        var command = new RepeatCommand(
        [
            ("--write", "POST /a/{value}?token=secret"), ("--read", "POST /search {\"key\": \"secret\"}"), ("--header", "Key: secret"),
            ("--env", "Password=secret"), ("--body", "secret"), ("--arg", "secret"), ("--set", "a=secret"), ("--retry", null),
            ("--seeds", "9"),
        ]);
        var settings = new TestSettings(new CheckPlan(), Seed: 7, Rounds: 1, Rate: 1, TimeSpan.Zero) { Only = [2, 5] };

        Assert.DoesNotContain("secret", command.Redacted(settings), StringComparison.Ordinal);
        Assert.Contains("'POST /a/{value}?...'", command.Redacted(settings), StringComparison.Ordinal);
        Assert.EndsWith("--set 'a=secret' --retry --seed 7 --only 2,5", command.Of(settings), StringComparison.Ordinal);
    }
}
