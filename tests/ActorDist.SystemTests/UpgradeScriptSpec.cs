using System.Text.Json.Nodes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A rolling upgrade from the last release under load, and the rollback.</summary>
[FullTier]
public sealed class UpgradeScriptSpec : IDisposable
{
    private readonly TemporaryDirectory _home = new();

    public void Dispose() => _home.Dispose();

    [Fact]
    public async Task A_finalized_cluster_loses_nothing_in_an_upgrade_and_its_rollback()
    {
        var report = await UpgradeAsync();

        Assert.True((bool)report["startedFinalized"]!);
    }

    [Fact]
    public async Task A_cluster_that_was_never_finalized_loses_nothing_in_an_upgrade_and_its_rollback()
    {
        // Later releases finalize a new cluster, so the disks must come from this one.
        await Recordings.UnpackAsync("empty-by-fd468a0a.tgz", _home["disks"]);

        var report = await UpgradeAsync($"--data={_home["disks"]}");

        // The last release added no cluster version, so it has finalized the disks by opening them.
        Assert.True((bool)report["startedFinalized"]!);
    }

    private async Task<JsonNode> UpgradeAsync(params string[] options)
    {
        using var script = Script.Start("scripts/upgrade.sh", _home.Path, [LastRelease.ToUpgradeFrom(), "--json", .. options]);
        var result = await script.EndAsync(TimeSpan.FromMinutes(15));
        Assert.True(result.ExitCode == 0, result.ToString());

        var report = JsonNode.Parse(result.LastLine)!;
        Assert.Equal("held", (string?)report["verdict"]);
        Assert.Equal(6, (int)report["restarts"]!);
        return report;
    }
}
