using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Runs demo.sh to its end. The verdict must be "held" with correct nodes, and "violated" with unsafe or broken ones.</summary>
[FullTier]
public sealed class DemoScriptSpec : IDisposable
{
    /// <summary>A tolerance in seconds. On a busy machine, polling can observe an event later than the event that followed it.</summary>
    private const double LateLook = 1;

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-demo-spec-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_hold_when_the_oldest_is_killed()
    {
        var result = await Script.RunAsync("scripts/demo.sh", _home, "--nodes", "3", "--requests", "300", "--kill", "n1", "--seed", "7");
        var report = JsonDocument.Parse(result.LastLine).RootElement;

        Assert.True(report.GetProperty("verdict").ValueEquals("held"), result.ToString());
        Assert.Equal(0, result.ExitCode);
        Assert.Equal(300, report.GetProperty("acknowledged").GetInt32());
        Assert.Equal(300, report.GetProperty("executed").GetInt32());
        Assert.Equal(0, report.GetProperty("lost").GetInt32());
        Assert.Equal(0, report.GetProperty("duplicates").GetInt32());
        Assert.True(report.GetProperty("interrupted").GetInt32() > 0);
        Assert.Equal(report.GetProperty("serversRequested").GetInt32(), report.GetProperty("serversInCloud").GetInt32());
        Assert.True(report.GetProperty("shardsMoved").GetInt32() > 0);
        var downed = report.GetProperty("downedSeconds").GetDouble();
        Assert.InRange(report.GetProperty("unreachableSeconds").GetDouble(), 0, downed + LateLook);
        Assert.InRange(downed, 0, report.GetProperty("takeoverSeconds").GetDouble() + LateLook);
        // Even on a busy machine, this is much faster than the failure detector plus the split-brain resolver.
        Assert.InRange(report.GetProperty("evidenceSeconds").GetDouble(), 0, 5);
        var recording = report.GetProperty("recording").GetString()!;
        Assert.Contains($"a replay for the browser: {recording}", result.Output, StringComparison.Ordinal);
        Assert.Contains("; vetoed by none; downed by n", result.Output);
        Assert.All((string[])["started", "up", "spread", "killed", "evidence", "downed", "moved", "answering"], what =>
            Assert.Contains(what, result.Output));

        await using var browser = await Page.Browser.StartAsync();
        var page = await browser.OpenAsync(new Uri(recording));
        await page.FillAsync(".scrubber input", "1000");
        await page.Locator(".card[data-node=n1][data-state=dead]").WaitForAsync();
        Assert.StartsWith("Held: ", await page.TextContentAsync("#caption"), StringComparison.Ordinal);
        Assert.Empty(browser.Complaints);
    }

    [Fact]
    public async Task Should_be_violated_when_a_write_is_acknowledged_by_its_owner_alone()
    {
        // Requests continue until the kill, so the killed node has acknowledged some that it has not replicated yet.
        var result = await Script.RunAsync(
            "scripts/demo.sh", _home, "--nodes", "3", "--requests", "200", "--groups", "0", "--json", "--profile", "lab",
            "--set", "actordist.requests.write-consistency=local");
        var report = JsonDocument.Parse(result.LastLine).RootElement;

        Assert.True(report.GetProperty("verdict").ValueEquals("violated"), result.ToString());
        Assert.Equal(1, result.ExitCode);
        Assert.True(report.GetProperty("lost").GetInt32() > 0);
        Assert.Contains("acknowledged and lost: demo-1-", report.GetProperty("reason").GetString());
        Assert.Equal(result.LastLine, result.Output.Trim());
    }

    [Theory]
    [InlineData("apply-twice")]
    [InlineData("retry-applies-again")]
    public async Task Should_be_violated_when_a_group_repeats_a_request(string mutant)
    {
        var result = await Script.RunAsync("scripts/demo.sh", _home, "--nodes", "3", "--requests", "40", "--groups", "1", "--mutant", mutant);
        var report = JsonDocument.Parse(result.LastLine).RootElement;

        Assert.True(result.ExitCode == 1, result.ToString());
        Assert.True(report.GetProperty("duplicates").GetInt32() > 0);
        Assert.True(report.GetProperty("serversInCloud").GetInt32() > report.GetProperty("serversRequested").GetInt32());
    }

    [Fact]
    public async Task Should_refuse_to_kill_a_node_that_does_not_exist()
    {
        var result = await Script.RunAsync("scripts/demo.sh", _home, "--kill", "n6");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("the cluster has n1 to n5", result.Error);
    }
}
