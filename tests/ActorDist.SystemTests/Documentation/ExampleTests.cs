using Xunit;

namespace ActorDist.SystemTests.Documentation;

public sealed class ExampleTests
{
    [Theory]
    [InlineData("get\na | 70", 0, "a  | 70\n", true)]
    [InlineData("get\na | 70", 0, "a | 40\n", false)]
    [InlineData("get\na | 70", 0, "a | 700\n", false)]
    [InlineData("get\na | 70", 0, "a | 70\nwarning\n", false)]
    [InlineData("get\na | 70", 1, "a | 70\n", false)]
    [InlineData("get", 0, "warning\n", false)]
    [InlineData("get # exit code 1\nfailed", 1, "failed", true)]
    [InlineData("get # exit code 1\nfailed", 0, "failed", false)]
    [InlineData("up # numbers vary\nup after 6.3 s", 0, "up after 12 s", true)]
    [InlineData("up # numbers vary\nup after 6.3 s", 0, "down after 6.3 s", false)]
    [InlineData("get\ndot ... | milk", 0, "dot 3f:1 | milk", true)]
    [InlineData("get\ndot ... | milk", 0, "dot 3f:1\n2 | milk", false)]
    [InlineData("run\n...\nheld", 0, "one\ntwo\nheld", true)]
    [InlineData("run\n...\nheld", 0, "held", true)]
    [InlineData("run\n...\nheld", 0, "not held", false)]
    [InlineData("get\na\nb", 0, "b\na", false)]
    [InlineData("get # order varies\na\nb", 0, "b\na", true)]
    [InlineData("get # order varies\na\nb", 0, "a\na", false)]
    public void Should_accept_only_the_output_shown(string shown, int exitCode, string output, bool accepted) =>
        Assert.Equal(accepted, Assert.Single(Example.Parse($"```console\n$ {shown}\n```\n")).Accepts(exitCode, output));

    [Fact]
    public void Should_read_every_command_outside_text_blocks() => Assert.Equal(
        "a b d e",
        string.Join(' ', Example.Parse("```sh\na\nb # note\n```\n```text\n$ c\n```\n```console\n$ d\nout\n$ e\n```\n").Select(e => e.Command)));
}
