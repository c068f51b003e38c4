using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Runs experiments with <c>lab.sh run</c> on real processes. Each claim must hold, and a saved run can be checked again.
/// </summary>
[FullTier]
public sealed class ExperimentScriptSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-experiment-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Theory]
    [InlineData("left-while-joining")]
    [InlineData("welcome-lost")]
    public async Task Should_leave_no_node_stuck_after_a_failed_join(string experiment)
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", experiment, "--report", Path.Combine(_home, "run"), "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
    }

    [Fact]
    public async Task Should_lose_updates_only_without_compare_and_swap()
    {
        var run = Path.Combine(_home, "run");
        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", "lost-update", "--report", run, "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
        var counts = JsonDocument.Parse(result.LastLine).RootElement.GetProperty("counts");
        Assert.True(counts.GetProperty("lost by writes").GetInt32() > 0, result.LastLine);
        Assert.Equal(0, counts.GetProperty("lost by swaps").GetInt32());

        var again = await Script.RunAsync("scripts/lab.sh", _home, "rejudge", run);
        Assert.Contains("linearizable         held", again.Output, StringComparison.Ordinal);
        Assert.Contains("<p class=\"verdict held\">held</p>", await File.ReadAllTextAsync(Path.Combine(run, "report.html"), TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }
}
