using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Runs the JavaScript tests of the dashboard's caption and timeline.</summary>
[FullTier]
public sealed class CaptionSpec
{
    private const int CommandNotFound = 127;

    [Fact]
    public async Task The_caption_and_the_timeline_say_what_happened()
    {
        var tests = Path.Combine(Script.Root, "tests/ActorDist.SystemTests/Page/story.test.mjs");

        var result = await Script.RunAsync("/usr/bin/env", Path.GetTempPath(), "node", tests);

        Assert.SkipWhen(result.ExitCode == CommandNotFound, "Node.js is missing. Run ./scripts/dev/install-test-tools.sh.");
        Assert.True(result.ExitCode == 0, $"{result}");
    }
}
