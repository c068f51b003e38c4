using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Runs the JavaScript tests of what the dashboards say.</summary>
[FullTier]
public sealed class CaptionSpec
{
    private const int CommandNotFound = 127;

    [Theory]
    [InlineData("apppage.test.mjs")]
    [InlineData("appwalk.test.mjs")]
    [InlineData("groups.test.mjs")]
    [InlineData("lessons.test.mjs")]
    [InlineData("story.test.mjs")]
    [InlineData("storywalk.test.mjs")]
    [InlineData("truth.test.mjs")]
    public async Task The_pages_say_what_happened(string file)
    {
        var tests = Path.Combine(Script.Root, "tests/ActorDist.SystemTests/Page", file);

        var result = await Script.RunAsync("/usr/bin/env", Path.GetTempPath(), "node", tests);

        Assert.SkipWhen(result.ExitCode == CommandNotFound, "Node.js is missing. Run ./scripts/dev/install-test-tools.sh.");
        Assert.True(result.ExitCode == 0, $"{result}");
    }
}
