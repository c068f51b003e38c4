using Xunit;

namespace ActorDist.SystemTests.Tooling;

/// <summary>test.sh passes a run only if something was tested and nothing failed.</summary>
public sealed class TestScriptSpec : IDisposable
{
    private const string Pass = """<test id="1" name="A.Passes" result="Pass" time="1.5" />""";
    private const string Fail = """<test id="2" name="A.Fails" result="Fail" time="0.1" />""";
    private const string Skip = """<test id="3" name="A.Skips(&quot;x&quot;)" result="Skip" time="0"><reason>No strace.</reason></test>""";

    private readonly TemporaryDirectory _results = new();

    public void Dispose() => _results.Dispose();

    [Theory]
    [InlineData(Pass + Skip, 0, 0, "1 passed, 0 failed, 1 skipped", "skipped: A.Skips(\"x\"): No strace.")]
    [InlineData(Skip, 0, 1, "0 passed, 0 failed, 1 skipped", "every selected test was skipped")]
    [InlineData("", 0, 1, "0 passed, 0 failed, 0 skipped", "no test matches")]
    [InlineData(Pass + Fail, 2, 1, "1 passed, 1 failed, 0 skipped", "failed: A.Fails")]
    [InlineData(Pass, 134, 1, "1 passed, 1 failed, 0 skipped", "the test runner failed (exit code 134)")]
    [InlineData(Pass + Fail, 124, 1, "1 passed, 2 failed, 0 skipped", "the test runner failed (exit code 124)")]
    public async Task The_report_decides_the_exit_code(string tests, int runnerExitCode, int exitCode, string totals, string explanation)
    {
        var cancellation = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(_results["ActorDist.A.log"], "", cancellation);
        await File.WriteAllTextAsync(_results["ActorDist.A.xml"], $"<assembly errors=\"0\">{tests}</assembly>", cancellation);
        await File.WriteAllTextAsync(_results["ActorDist.A.status"], $"{runnerExitCode}\n", cancellation);

        var result = await Script.RunAsync("scripts/dev/test-report.sh", _results.Path, _results.Path);

        Assert.Equal((exitCode, totals), (result.ExitCode, result.LastLine));
        Assert.Contains(explanation, result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_runner_that_exits_cleanly_without_a_report_fails()
    {
        await File.WriteAllTextAsync(_results["ActorDist.A.log"], "", TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(_results["ActorDist.A.status"], "0\n", TestContext.Current.CancellationToken);

        var result = await Script.RunAsync("scripts/dev/test-report.sh", _results.Path, _results.Path);

        Assert.Equal((1, "0 passed, 1 failed, 0 skipped"), (result.ExitCode, result.LastLine));
    }

    [Theory]
    [InlineData("--full --shard 0/4", "got '0/4'")]
    [InlineData("--full --shard 5/4", "got '5/4'")]
    [InlineData("--full --shard", "got ''")]
    [InlineData("--shard 1/4", "--shard requires --full")]
    [InlineData("--fast --full", "one of --fast, --gate and --full")]
    [InlineData("--gate --shard 1/4", "--shard requires --full")]
    [InlineData("--gate Core", "--gate takes no project")]
    [InlineData("Cor", "Unknown test project 'Cor'")]
    public async Task Bad_options_are_rejected(string options, string error)
    {
        var result = await Script.RunAsync("scripts/test.sh", _results.Path, options.Split(' '));
        Assert.Equal(2, result.ExitCode);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }
}
