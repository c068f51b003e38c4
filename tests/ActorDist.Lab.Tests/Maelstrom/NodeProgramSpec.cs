using System.Text;
using ActorDist.Lab.Maelstrom.Nodes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Maelstrom;

/// <summary>If a user's program cannot be started, the error gives the cause and the command that fixes it.</summary>
public sealed class NodeProgramSpec
{
    [Theory]
    [InlineData("node.py", "#!/usr/bin/env python3\n", true, null)]
    [InlineData("node", "\u007fELF...", true, null)]
    [InlineData("node.py", "#!/usr/bin/env -S python3 -u\n", true, null)]
    [InlineData("node.py", "#!/usr/bin/env python3\n", false, "chmod +x node.py")]
    [InlineData("node.rb", "puts 1\n", true, "#!/usr/bin/env ruby")]
    [InlineData("node.py", "#!/usr/bin/env python3\r\n", true, "sed -i 's/\\r$//' node.py")]
    [InlineData("node.py", "\uFEFF#!/usr/bin/env python3\n", true, "byte-order mark")]
    [InlineData("node.rb", "#!/usr/bin/env ruby\n", true, "interpreter ruby")]
    [InlineData("node.dll", "MZ", true, "--bin dotnet -- node.dll")]
    [InlineData("node.jar", "PK", true, "--bin java -- -jar node.jar")]
    public void Should_name_what_is_wrong_with_a_file(string program, string start, bool isExecutable, string? complaint)
    {
        var found = NodeProgram.Complaint(program, Encoding.UTF8.GetBytes(start), isExecutable, name => name is "python3" or "bash");
        if (complaint is null)
            Assert.Null(found);
        else
            Assert.Contains(complaint, found, StringComparison.Ordinal);
    }

    [Fact]
    public void Should_find_a_program_on_the_path_and_say_where_it_looked_for_another()
    {
        Assert.EndsWith("/bash", NodeProgram.Find(Posix.Program("bash")), StringComparison.Ordinal);
        Assert.Contains(Path.GetFullPath("./no-such-node"), Assert.Throws<ClusterException>(() => NodeProgram.Find("./no-such-node")).Message, StringComparison.Ordinal);
        Assert.Contains("is a directory", Assert.Throws<ClusterException>(() => NodeProgram.Find("/tmp")).Message, StringComparison.Ordinal);
    }
}
