using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests;

public sealed class FreshStartTests : IDisposable
{
    private static readonly string Ended = $"{int.MaxValue} 1";

    private readonly TemporaryDirectory _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_folder_with_the_pid_file_of_another_program_is_kept()
    {
        var launched = Create("n1", Ended, "identity");
        var foreign = Create("cloud", "4711", "photos");

        HomeContents.Delete(new ClusterHome(_folder.Path));

        Assert.False(File.Exists(launched));
        Assert.True(File.Exists(foreign));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Nothing_is_deleted_beside_a_running_or_unknown_node(bool isRunning)
    {
        var launched = Create("n1", Ended, "identity");
        var other = Create("n2", isRunning ? $"{ProcessIdentity.Of(Environment.ProcessId)}" : "", "identity");

        Assert.Throws<ClusterException>(() => HomeContents.Delete(new ClusterHome(_folder.Path)));

        Assert.True(File.Exists(launched));
        Assert.True(File.Exists(other));
    }

    private string Create(string process, string pid, string file)
    {
        var data = Directory.CreateDirectory(Path.Combine(_folder[process], "data")).FullName;
        File.WriteAllText(Path.Combine(_folder[process], "pid"), pid);
        File.WriteAllText(Path.Combine(data, file), "");
        return Path.Combine(data, file);
    }
}
