using Xunit;

namespace ActorDist.SystemTests.Platforms;

/// <summary>The PowerShell wrappers, copied beside scripts that print what they receive.</summary>
[FullTier]
public sealed class PowerShellSpec
{
    private static readonly string? PowerShell = Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator)
        .Append(Path.Combine(Script.Root, "artifacts/tools"))
        .Select(folder => Path.Combine(folder, OperatingSystem.IsWindows() ? "pwsh.exe" : "pwsh")).FirstOrDefault(File.Exists);

    [Theory]
    [InlineData("cluster.sh")]
    [InlineData("demo.sh")]
    [InlineData("lab.sh")]
    [InlineData("pbm")]
    [InlineData("test.sh")]
    [InlineData("try-packages.sh")]
    public async Task A_wrapper_passes_the_arguments_as_typed_and_returns_the_exit_code(string script)
    {
        var result = await RunAsync(script, "printf '[%s]' $# \"$@\"; exit 3", """
            & $wrapper
            & $wrapper 'a b' '{"a": "b c"}' "it's" '' n1,n2 007 1.50 -30 '*' '$HOME' 'C:\é\' '--'
            """);

        Assert.Equal(new Script.Result(3, """[0][12][a b][{"a": "b c"}][it's][][n1,n2][007][1.50][-30][*][$HOME][C:\é\][--]""", ""), result);
    }

    [Fact]
    public async Task Pbm_reads_the_pipeline() =>
        Assert.Equal(new Script.Result(0, "one\ntwo\n", ""), await RunAsync("pbm", @"tr -d '\r'", "'one', 'two' | & $wrapper"));

    [Fact]
    public async Task A_wrapper_fails_if_it_cannot_run_its_script()
    {
        var result = await RunAsync("test.sh", "exit 0", """
            Set-Content (Join-Path (Split-Path $wrapper) run-bash.ps1) '#Requires -Version 99.0'
            & $wrapper
            """);

        Assert.Equal(1, result.ExitCode);
    }

    private static async Task<Script.Result> RunAsync(string script, string body, string commands)
    {
        Assert.SkipWhen(PowerShell is null, "PowerShell is missing. Run ./scripts/dev/install-test-tools.sh.");
        using var home = new TemporaryDirectory();
        var folder = Directory.CreateDirectory(home["my scripts"]).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(Script.Root, "scripts"), "*.ps1"))
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
        var path = Path.Combine(folder, script);
        await File.WriteAllTextAsync(path, body, TestContext.Current.CancellationToken);

        var offline = new Dictionary<string, string?> { ["POWERSHELL_TELEMETRY_OPTOUT"] = "1", ["POWERSHELL_UPDATECHECK"] = "Off" };
        return await Script.RunAsync(
            PowerShell, home.Path, offline, "-NoProfile", "-Command", $"$wrapper = '{Path.ChangeExtension(path, "ps1")}'\n{commands}\nexit $LASTEXITCODE");
    }
}
