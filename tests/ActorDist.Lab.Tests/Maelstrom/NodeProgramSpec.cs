using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Maelstrom;

/// <summary>If a user's program cannot be started, the error gives the cause and the command that fixes it.</summary>
public sealed class NodeProgramSpec
{
    [Theory]
    [InlineData("node.py", "chmod +x ")]
    [InlineData("node.dll", "--bin dotnet -- ")]
    [InlineData("node.jar", "--bin java -- -jar ")]
    public void Should_name_what_is_wrong_with_a_file(string name, string remedy)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no execute bit.");
        using var folder = new TemporaryDirectory();
        var program = Path.Combine(folder.Path, name);
        File.WriteAllText(program, "");

        var error = Assert.Throws<ClusterException>(() => NodeProgram.Find(program));

        Assert.EndsWith(remedy + program, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Should_find_a_program_on_the_path_and_say_where_it_looked_for_another()
    {
        Assert.EndsWith("/bash", NodeProgram.Find(Posix.Program("bash")), StringComparison.Ordinal);
        Assert.Contains(Path.GetFullPath("./no-such-node"), Assert.Throws<ClusterException>(() => NodeProgram.Find("./no-such-node")).Message, StringComparison.Ordinal);
        Assert.Contains("is a directory", Assert.Throws<ClusterException>(() => NodeProgram.Find("/tmp")).Message, StringComparison.Ordinal);
    }
}
