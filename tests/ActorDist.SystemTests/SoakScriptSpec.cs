using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// One short round of <c>lab.sh soak</c>. It must detect the losses of a node that acknowledges too early, and write a report that
/// shows them.
/// </summary>
[FullTier]
public sealed class SoakScriptSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-soak-spec-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_report_a_violation_if_only_the_owner_stores_a_request_before_acknowledging_it()
    {
        var report = Path.Combine(_home, "report");
        var result = await Script.RunAsync(
            "scripts/lab.sh", _home, "soak", "--rounds", "1", "--nodes", "3", "--fault-seconds", "4", "--workload", "requests", "--nemesis", "kill",
            "--set", "actordist.requests.write-consistency=local", "--json", "--report", report);
        var summary = JsonDocument.Parse(result.LastLine).RootElement;

        Assert.True(summary.GetProperty("verdict").ValueEquals("violated"), result.ToString());
        Assert.Equal(1, result.ExitCode);
        Assert.Equal(result.LastLine, result.Output.Trim());
        Assert.Contains("but its acknowledged requests added up to", summary.GetProperty("reason").GetString(), StringComparison.Ordinal);
        var again = summary.GetProperty("again").GetString();
        Assert.Equal(
            "./scripts/lab.sh soak --rounds 1 --seed 1 --nodes 3 --fault-seconds 4 --workload requests --nemesis kill "
            + "--set actordist.requests.write-consistency=local",
            again);
        var page = await File.ReadAllTextAsync(summary.GetProperty("report").GetString()!, TestContext.Current.CancellationToken);
        Assert.Contains("<p class=\"verdict violated\">violated</p>", page, StringComparison.Ordinal);
        Assert.Contains("<p class=\"conclusion\">requests: ", page, StringComparison.Ordinal);
        Assert.Contains("killed by SIGKILL", page, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(report, "round", "history-requests.jsonl")));
    }
}
