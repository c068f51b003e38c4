using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests.Transactions;

/// <summary>The anomalies that each isolation level allows, on real nodes.</summary>
[FullTier]
public sealed class IsolationSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-isolation-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_let_through_exactly_the_anomalies_that_each_level_allows()
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", "isolation-levels", "--report", Path.Combine(_home, "run"), "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
        var counts = JsonDocument.Parse(result.LastLine).RootElement.GetProperty("counts");
        Assert.Equal((63, 21), (counts.GetProperty("played").GetInt32(), counts.GetProperty("found").GetInt32()));
    }

    [Fact]
    public async Task Should_notice_nodes_whose_transactions_are_less_than_serializable()
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, "killmatrix", "--mutant", "reads-not-locked", "--experiment", "write-skew", "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
        Assert.Contains("write-skew at strict-serializable: found", result.LastLine, StringComparison.Ordinal);
    }
}
