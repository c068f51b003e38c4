using ActorDist.Course.Maelstrom;
using ActorDist.Harness.Reports;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Soak;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Reports;

public sealed class OutputFolderSpec : IDisposable
{
    private readonly TemporaryDirectory _report = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _report.Dispose();

    [Fact]
    public void The_folder_of_an_earlier_run_is_replaced()
    {
        OutputFolder.Claim(_report["round"]);
        File.WriteAllText(_report["round/report.html"], "");
        OutputFolder.Claim(_report["round"]);

        OutputFolder.Delete(_report["round"]);

        Assert.False(Directory.Exists(_report["round"]));
    }

    [Theory]
    [InlineData("node-logs")]
    [InlineData("round")]
    public async Task A_command_leaves_a_folder_that_it_did_not_make(string name)
    {
        var file = UsersFileIn(name);
        var command = name is "round"
            ? SoakCommand.Create().Parse(["--report", _report.Path])
            : NodeCommand.Create().Parse(["test", "-w", "echo", "--bin", Environment.ProcessPath!, "--report", _report.Path]);
        using var errors = new StringWriter();

        Assert.Equal(1, await command.InvokeAsync(new() { Error = errors }, Cancel));

        Assert.Contains("no record of it", $"{errors}", StringComparison.Ordinal);
        Assert.True(File.Exists(file));
    }

    [Fact]
    public async Task A_sweep_leaves_a_folder_that_it_did_not_make()
    {
        var file = UsersFileIn("seed-1");
        var sweep = new ClusterSweep(_report.Path, TextWriter.Null);

        await Assert.ThrowsAsync<ClusterException>(() => sweep.RunAsync([ClusterPlan.Of(1)], count: 2, jobs: 1, keepGoing: false, Cancel));

        Assert.True(File.Exists(file));
    }

    private string UsersFileIn(string folder)
    {
        var file = Path.Combine(Directory.CreateDirectory(_report[folder]).FullName, "notes.txt");
        File.WriteAllText(file, "mine");
        return file;
    }
}
