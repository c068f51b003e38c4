using Xunit;

namespace ActorDist.SystemTests;

/// <summary>An upgrade of a cluster under load, node by node, from a commit that the environment names: it builds another version first.</summary>
[FullTier]
public sealed class UpgradeScriptSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-upgrade-spec-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_lose_nothing_between_two_versions()
    {
        var from = Environment.GetEnvironmentVariable("ACTORDIST_UPGRADE_FROM");
        Assert.SkipWhen(string.IsNullOrEmpty(from), "It takes minutes: ACTORDIST_UPGRADE_FROM=COMMIT asks for it.");
        using var script = Script.Start("scripts/upgrade.sh", _home, from!, "--json");
        var result = await script.EndAsync(TimeSpan.FromMinutes(10));
        Assert.True(result.ExitCode == 0, result.ToString());
        Assert.Contains("\"verdict\":\"held\"", result.LastLine, StringComparison.Ordinal);
    }
}
