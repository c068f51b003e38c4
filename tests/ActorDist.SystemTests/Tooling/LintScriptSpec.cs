using Xunit;

namespace ActorDist.SystemTests.Tooling;

/// <summary>lint.sh reports mistakes in new scripts, and none in the exempt files that they import.</summary>
[FullTier]
public sealed class LintScriptSpec
{
    [Theory]
    [InlineData("sh", "#!/bin/sh\necho $1\n", 1, "SC2086")]
    [InlineData("py", "print(missing)\n", 1, "undefined name")]
    [InlineData("js", "const unused = 1;\n", 1, "no-unused-vars")]
    [InlineData("js", "/** @type {number} */\nexport const count = 'one';\n", 1, "TS2322")]
    [InlineData("js", "export { byId } from '../src/ActorDist.Dashboard/Page/Assets/dom.js';\n", 0, "type-checked 1")]
    public async Task A_new_file_is_checked(string extension, string text, int exitCode, string output)
    {
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(Script.Root, "tests/lint/node_modules")), "ESLint is missing. Run ./scripts/dev/install-test-tools.sh.");
        using var home = new TemporaryDirectory();
        var file = $"artifacts/lint-sample.{extension}";
        await File.WriteAllTextAsync(Path.Combine(Script.Root, file), text, TestContext.Current.CancellationToken);

        var result = await Script.RunAsync("scripts/dev/lint.sh", home.Path, file);

        Assert.True(result.ExitCode == exitCode, $"{result}");
        Assert.Contains(output, result.Output, StringComparison.Ordinal);
    }
}
