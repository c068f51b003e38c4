using Xunit;

namespace ActorDist.Testing.Release;

/// <summary>The only release that today's nodes must work beside.</summary>
internal static class LastRelease
{
    public const string Commit = "62a6f627";

    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    public static string BuildScript => Posix.Program(Path.Combine(Root, "scripts/build-version.sh"));

    /// <summary>The release, or the commit in <c>ACTORDIST_UPGRADE_FROM</c>. Skips the test if this checkout has no history.</summary>
    public static string ToUpgradeFrom()
    {
        Assert.SkipUnless(Path.Exists(Path.Combine(Root, ".git")), "Building an older version requires a git clone.");
        Assert.SkipWhen(File.Exists(Path.Combine(Root, ".git/shallow")), "A shallow clone lacks the release. Run: git fetch --unshallow");
        return Environment.GetEnvironmentVariable("ACTORDIST_UPGRADE_FROM") is { Length: > 0 } commit ? commit : Commit;
    }
}
