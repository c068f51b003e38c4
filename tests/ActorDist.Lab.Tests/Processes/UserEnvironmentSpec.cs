using System.Diagnostics;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Testbed.Processes;
using CliWrap;
using CliWrap.Buffered;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

/// <summary>What the launcher passes on to a user's process, and what it leaves in a user's repository.</summary>
public sealed class UserEnvironmentSpec : IDisposable
{
    private readonly TemporaryDirectory _root = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("ConnectionStrings__orders-db")]
    [InlineData("Logging:LogLevel:Microsoft.AspNetCore")]
    [InlineData("1st")]
    [InlineData("-i")]
    [InlineData("it's a \\ $name # ö")]
    public async Task A_detached_process_gets_a_variable_of_any_name_and_no_command_line_shows_its_value(string name)
    {
        const string Value = "Host=db; Password='a b' ${HOME} \\n";
        ProcessStartInfo? started = null;
        using var process = DetachedProcess.Start(Posix.Program("/usr/bin/env"), [], _root["log"], start =>
        {
            start.Environment[name] = Value;
            started = start;
        });
        await process.WaitForExitAsync(Cancellation);

        var lines = await File.ReadAllLinesAsync(_root["log"], Cancellation);
        Assert.Equal($"{name}={Value}", Assert.Single(lines, line => line.Contains("Password='a b'", StringComparison.Ordinal)));
        Assert.DoesNotContain(started!.ArgumentList, word => word.Contains("Password", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(".actordist", false)]
    [InlineData(".", true)]
    public async Task Git_stages_the_users_files_and_none_of_the_labs(string folder, bool hasOwnIgnoreFile)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/git"), "git is not installed.");
        await GitAsync("init");
        await File.WriteAllTextAsync(_root["Program.cs"], "", Cancellation);
        if (hasOwnIgnoreFile)
            await File.WriteAllTextAsync(_root[".gitignore"], "bin/", Cancellation);

        var home = new ClusterHome(_root[folder]);
        using (home.Lock())
            home.Save(ClusterSpec.Of(1, "demo", freePorts: false, ["password=secret"]));
        foreach (var subfolder in (string[])["n1/data", "n12/program", "app-builds/any", "app-shared", "dashboard", "cloud"])
        {
            var created = Directory.CreateDirectory(Path.Combine(home.Folder, subfolder));
            await File.WriteAllTextAsync(Path.Combine(created.FullName, "secret"), "", Cancellation);
        }

        OutputFolder.Claim(_root["report"]);
        await GitAsync("add", "-A");

        Assert.Equal(hasOwnIgnoreFile ? ".gitignore\nProgram.cs\n" : "Program.cs\n", await GitAsync("ls-files"));
    }

    private async Task<string> GitAsync(params string[] arguments) =>
        (await Cli.Wrap("git").WithArguments(arguments).WithWorkingDirectory(_root.Path).ExecuteBufferedAsync(Cancellation)).StandardOutput;
}
