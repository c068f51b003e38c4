using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>The lab in the layout of <c>dotnet tool install --tool-path</c>, with the process control of macOS.</summary>
[FullTier]
public sealed class InstalledLabSpec : IDisposable
{
    private readonly TemporaryDirectory _tools = new();
    private readonly string _lab;

    public InstalledLabSpec()
    {
        var store = Directory.CreateDirectory(_tools[".store/actordist.lab/0.1.0/actordist.lab.any/0.1.0/tools/net10.0/any"]).FullName;
        var built = Path.Combine(Script.Root, "artifacts/bin/ActorDist.Tools/release");
        foreach (var file in Directory.GetFiles(built))
            File.Copy(file, Path.Combine(store, Path.GetFileName(file)));
        Directory.CreateSymbolicLink(Path.Combine(store, "runtimes"), Path.Combine(built, "runtimes"));
        File.CreateSymbolicLink(_tools["actordist"], Machines.Machine.Executable);
        _lab = Path.Combine(store, "actordist-tools");
    }

    public void Dispose() => _tools.Dispose();

    [Fact]
    public async Task Should_control_a_cluster_and_name_no_script()
    {
        await ExpectAsync(1, "Start one with: lab cluster up 5", "cluster pause n1");
        try
        {
            await ExpectAsync(0, "Stop: lab cluster down", "cluster up 1 --free-ports");
            await ExpectAsync(0, "Resume it with: lab cluster resume n1", "cluster pause n1");
            await ExpectAsync(0, "n1", "cluster resume n1");
            await ExpectAsync(1, "n1 is not paused", "cluster resume n1");
        }
        finally
        {
            await ExpectAsync(0, "ended", "cluster down");
        }
    }

    [Fact]
    public async Task An_application_runs_and_takes_traffic_without_the_checkout()
    {
        using var project = SampleApplication.PlainAkka();
        File.Delete(_tools["actordist"]);
        try
        {
            await ExpectAsync(0, "After an edit: lab cluster restart", $"cluster up 3 --free-ports --app {project.Folder}");
            await ExpectAsync(0, "5 requests succeeded, 0 failed", "cluster traffic --rate 5 --seconds 1 --route /version --expect first");
            project.SetVersion("second");
            await ExpectAsync(0, "Old code runs on n1, n2, n3. To load your changes, run: lab cluster restart", "cluster status");
        }
        finally
        {
            await ExpectAsync(0, "", "cluster down");
        }
    }

    [Fact]
    public async Task Should_find_its_cluster_from_another_folder()
    {
        var user = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["ACTORDIST_HOME"] = "",
            ["XDG_DATA_HOME"] = _tools["data"],
            ["DOTNET_TieredPGO"] = "",
        };
        var pbm = Installation.Current.Find("ActorDist.Pbm", "pbm");
        try
        {
            await RunInAsync("empty", _lab, "cluster down", 0, "No node is running");
            await RunInAsync("first", _lab, "cluster up 1 --free-ports");
            var pid = Assert.Single(Home("first").Alive).Identity!.Value.Pid;
            if (OperatingSystem.IsLinux())
                Assert.Contains("DOTNET_TieredPGO=0", File.ReadLines($"/proc/{pid}/environ").SelectMany(line => line.Split('\0')));
            await RunInAsync("empty", pbm, "n1 cluster show", 0, Home("first").Folder);

            await RunInAsync("second", _lab, "cluster up 1 --free-ports");
            await RunInAsync("empty", _lab, "cluster down", 1, "Several clusters");
            await RunInAsync("second", _lab, "cluster down", 0, "1 nodes ended");
            await RunInAsync("second", _lab, "cluster down", 0, Home("first").Folder);
            await RunInAsync("empty", _lab, "cluster down --home ../first", 0, "No node is running");
            Assert.Single(Home("first").Alive);

            await RunInAsync("empty", _lab, "cluster down", 0, Home("first").Folder);
            Assert.Empty(Home("first").Alive);
        }
        finally
        {
            await Task.WhenAll(new ClusterControl(Home("first")).KillAllAsync(), new ClusterControl(Home("second")).KillAllAsync());
        }

        ClusterHome Home(string folder) => new(_tools[$"{folder}/.actordist"]);

        async Task RunInAsync(string folder, string program, string arguments, int exitCode = 0, string text = "")
        {
            var path = Directory.CreateDirectory(_tools[folder]).FullName;
            var result = await Script.RunAsync("/bin/sh", _tools.Path, user, "-c", $"cd \"$0\" && \"$1\" {arguments}", path, program);
            Assert.True(
                result.ExitCode == exitCode && (result.Output + result.Error).Contains(text, StringComparison.Ordinal), $"{result}");
        }
    }

    [Fact]
    public Task Should_report_a_missing_program_instead_of_undetected_mutants() =>
        ExpectAsync(1, "error: The program actordist-mutant was not found", "killmatrix --mutant blind-swap");

    private async Task ExpectAsync(int exitCode, string text, string command)
    {
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal) { [ProcessTable.PortableVariable] = "1" };
        var result = await Script.RunAsync(_lab, _tools.Path, environment, command.Split(' '));
        Assert.True(result.ExitCode == exitCode && (result.Output + result.Error).Contains(text, StringComparison.Ordinal), $"{result}");
    }
}
