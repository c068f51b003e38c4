using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A rolling upgrade under load and back, from the last release or the commit in <c>ACTORDIST_UPGRADE_FROM</c>.</summary>
[FullTier]
public sealed class UpgradeScriptSpec : IDisposable
{
    private const string LastRelease = "86934b94";

    /// <summary>An upgrade from this release finalizes more than one cluster version at once.</summary>
    private const string OlderFormatsRelease = "346c75ae";

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-upgrade-spec-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public Task Should_lose_nothing_between_two_versions()
    {
        var from = Environment.GetEnvironmentVariable("ACTORDIST_UPGRADE_FROM") is { Length: > 0 } commit ? commit : LastRelease;
        return AssertUpgradeHoldsAsync(from, finalizes: from is LastRelease);
    }

    [Fact]
    public Task Should_write_new_formats_only_after_finalization() => AssertUpgradeHoldsAsync(OlderFormatsRelease, finalizes: true);

    private async Task AssertUpgradeHoldsAsync(string from, bool finalizes)
    {
        Assert.SkipUnless(Path.Exists(Path.Combine(Script.Root, ".git")), "Building an older version requires a git clone.");
        Assert.SkipWhen(File.Exists(Path.Combine(Script.Root, ".git/shallow")), "A shallow clone lacks the release. Run: git fetch --unshallow");
        using var script = Script.Start("scripts/upgrade.sh", _home, from, "--json", $"--finalize={finalizes}");
        var result = await script.EndAsync(TimeSpan.FromMinutes(15));
        Assert.True(result.ExitCode == 0, result.ToString());
        Assert.Contains("\"verdict\":\"held\"", result.LastLine, StringComparison.Ordinal);
    }
}
