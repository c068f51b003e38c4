using System.Text.Json;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Nemeses.Disks;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>lab.sh killmatrix with a mutant on real nodes before one experiment; the whole matrix takes too long for a test.</summary>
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
    public async Task Should_catch_nodes_that_do_not_sync_in_every_store_and_no_others()
    {
        if (DiskImage.Lack(Machine.Own) is { } lack)
            Assert.Skip(lack);

        var reason = await CatchAsync("syncs-ignored", "blackout", "--control");
        Assert.All(["registers", "quorum objects", "elements of aw-set", "elements of op-set"], store => Assert.Contains($" {store}", reason, StringComparison.Ordinal));
    }

    /// <summary>What an experiment says of a mutant that it catches.</summary>
    private async Task<string> CatchAsync(string mutant, string experiment, params string[] more)
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, ["killmatrix", "--mutant", mutant, "--experiment", experiment, "--json", .. more]);

        Assert.True(result.ExitCode == 0, result.ToString());
        var matrix = JsonDocument.Parse(result.LastLine).RootElement;
        Assert.True(matrix.GetProperty("full").GetBoolean());
        var meeting = Assert.Single(matrix.GetProperty("meetings").EnumerateArray());
        Assert.Equal("violated", meeting.GetProperty("verdict").GetString());
        // A try that ends as unknown keeps its logs, says so, and is repeated.
        Assert.All(Directory.EnumerateFileSystemEntries(_home, "actordist-lab-*"), kept => Assert.Contains(kept, result.Error, StringComparison.Ordinal));
        return meeting.GetProperty("reason").GetString()!;
    }
}
