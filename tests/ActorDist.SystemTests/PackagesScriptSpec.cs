using ActorDist.SystemTests.Documentation;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Packs a clone of the last commit, then installs and uses the packages outside the checkout.</summary>
[FullTier]
public sealed class PackagesScriptSpec : IDisposable
{
    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-packages-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_install_and_run_what_was_packed()
    {
        Assert.SkipUnless(Path.Exists(Path.Combine(Root, ".git")), "These sources are no clone.");
        var feed = Path.Combine(_home, "feed");
        using var script = Script.Start("scripts/try-packages.sh", _home, "--from", $"file://{Root}", feed);
        var result = await script.EndAsync(TimeSpan.FromMinutes(20));
        Assert.True(result.ExitCode == 0, $"{result}");
        var commits = await Script.RunAsync("/usr/bin/env", _home, "git", "-C", Root, "rev-list", "--count", "HEAD");
        Assert.Contains($"ActorDist.Client.0.1.{commits.LastLine}.nupkg", result.Output, StringComparison.Ordinal);
        Assert.Contains("the packages work", result.LastLine, StringComparison.Ordinal);

        using var guide = new PackageGuide(_home, feed);
        await guide.FollowAsync();

        using var existing = Script.Start("scripts/dev/try-existing-projects.sh", _home, feed);
        result = await existing.EndAsync(TimeSpan.FromMinutes(10));
        Assert.True(result.ExitCode == 0, $"{result}");
    }
}
