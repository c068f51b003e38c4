using Xunit;

namespace ActorDist.SystemTests.Documents;

/// <summary>Runs the editor's JavaScript tests.</summary>
[FullTier]
public sealed class DraftSpec
{
    private const int CommandNotFound = 127;

    [Fact]
    public async Task Should_keep_the_typing_of_delayed_editors()
    {
        var result = await Script.RunAsync(
            "/usr/bin/env", Path.GetTempPath(), "node", Path.Combine(Script.Root, "tests/ActorDist.SystemTests/Documents/draft.test.mjs"));

        Assert.SkipWhen(result.ExitCode == CommandNotFound, "Node.js is missing. Run ./scripts/dev/install-test-tools.sh.");
        Assert.True(result.ExitCode == 0, $"{result}");
    }
}
