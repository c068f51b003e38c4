using System.Text.Json;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Disks;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Runs <c>lab.sh killmatrix</c> with one mutant and one experiment, on real nodes. The whole matrix takes too long for a test.
/// </summary>
[FullTier]
public sealed class KillMatrixScriptSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-killmatrix-spec-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_catch_nodes_whose_compare_and_swap_does_not_compare()
    {
        Assert.Contains("swaps were acknowledged, and the sum is", await CatchAsync("blind-swap", "lost-update"), StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(_home, "actordist-lab-*"));
    }

    [Fact]
    public async Task Should_catch_nodes_that_skip_syncs_in_every_store_and_pass_the_control_run()
    {
        if (DiskImage.Lack(Machine.Own) is { } lack)
            Assert.Skip(lack);

        var reason = await CatchAsync("syncs-ignored", "blackout", "--control");
        Assert.All(["registers", "quorum objects", "elements of aw-set", "elements of op-set"], store => Assert.Contains($" {store}", reason, StringComparison.Ordinal));
    }

    /// <summary>Asserts that the experiment catches the mutant, and returns the reason.</summary>
    private async Task<string> CatchAsync(string mutant, string experiment, params string[] more)
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, ["killmatrix", "--mutant", mutant, "--experiment", experiment, "--json", .. more]);

        Assert.True(result.ExitCode == 0, result.ToString());
        var matrix = JsonDocument.Parse(result.LastLine).RootElement;
        Assert.True(matrix.GetProperty("full").GetBoolean());
        var meeting = Assert.Single(matrix.GetProperty("meetings").EnumerateArray());
        Assert.Equal("violated", meeting.GetProperty("verdict").GetString());
        // An attempt with an unknown verdict keeps its logs, prints their path, and is repeated.
        Assert.All(Directory.EnumerateFileSystemEntries(_home, "actordist-lab-*"), kept => Assert.Contains(kept, result.Error, StringComparison.Ordinal));
        return meeting.GetProperty("reason").GetString()!;
    }
}
