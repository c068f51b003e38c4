using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Pbm.CommandLine;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>How a typed command line reaches the command on the node.</summary>
public sealed class CommandLineSpec
{
    private static readonly CommandParser Node = new(OfferedPalettes.Node);

    [Fact]
    public void Every_switch_reaches_its_command_even_if_its_value_looks_like_an_option()
    {
        string[] values = ["--json", "--version", "--token", "--", "-5", "a=b", "@x", ""];
        var count = 0;
        foreach (var palette in OfferedPalettes.Node)
        {
            foreach (var command in palette.Commands)
            {
                foreach (var (argument, name) in command.Arguments.SelectMany(argument => argument.Switch.Select(name => (argument, name))))
                {
                    string[] others =
                    [
                        palette.ModuleName, .. command.Name.Split(' '),
                        .. command.Arguments.Where(other => other.IsMandatory && other != argument).SelectMany(other => (string[])[other.Switch[0], "x"]),
                    ];
                    if (!argument.TakesValue)
                    {
                        Assert.Contains((name, ""), Sent([.. others, name]).Arguments);
                        Assert.Contains((name, ""), Sent([.. others, $"{name}=true"]).Arguments);
                        Assert.DoesNotContain((name, ""), Sent([.. others, $"{name}=false"]).Arguments);
                    }

                    foreach (var value in argument.TakesValue ? values : [])
                    {
                        Assert.Contains((name, value), Sent([.. others, name, value]).Arguments);
                        Assert.Contains((name, value), Sent([.. others, $"{name}={value}"]).Arguments);
                        Assert.Contains((name, value is "--" ? "--json" : value), Sent([.. others, name, value, "--json"]).Arguments);
                    }

                    count++;
                }
            }
        }

        Assert.InRange(count, 400, 10_000);
    }

    [Fact]
    public void The_node_accepts_every_example_in_the_help()
    {
        foreach (var palette in OfferedPalettes.Client)
        {
            foreach (var command in palette.Commands)
            {
                var help = HelpText.Of(palette, command);
                var example = help[(help.LastIndexOf("pbm ", StringComparison.Ordinal) + 4)..].TrimEnd();
                Assert.Equal(command.Name, Sent([.. Words.Split(example)]).Name);
            }
        }
    }

    [Theory]
    [InlineData("register put -k a -v --version", "-v", "--version")]
    [InlineData("register put -k a -v -- --version", "-v", "--version")]
    [InlineData("register put -v -- -k a", "-v", "--")]
    [InlineData("register put -- -k a -v x", "-v", "x")]
    [InlineData("-- register put -k a -v x", "-v", "x")]
    [InlineData("register put -k a --value=--json", "--value", "--json")]
    [InlineData("recipe lock release -k L -s S --token 99", "--token", "99")]
    [InlineData("--token secret recipe lock release -k L -s S --token=99", "--token", "99")]
    [InlineData("quorum get -k a/b --timeout 500ms", "--timeout", "500ms")]
    public void A_commands_own_switch_takes_precedence_over_pbm_options(string line, string name, string value) =>
        Assert.Contains((name, value), Sent(line.Split(' ')).Arguments);

    [Fact]
    public void Options_of_pbm_itself_work_before_and_behind_the_command()
    {
        foreach (var line in (string[])["--json --timeout 5 --token t cluster show", "cluster --json show --timeout=5 --token=t", "cluster show --token t --timeout 5 --json"])
        {
            var read = Invocation.Parse(line.Split(' ')).For(OfferedPalettes.Client);
            Assert.Equal((true, TimeSpan.FromSeconds(5), "t"), (read.Json, read.Timeout, read.Token));
            Assert.Equal(["cluster", "show"], read.Words, StringComparer.Ordinal);
        }
    }

    [Theory]
    [InlineData("cluster show -- --json", "unknown switch '--json'")]
    [InlineData("register put -k a -v", "needs a value")]
    [InlineData("register put -k a -v x --nope=1", "unknown switch '--nope=1'")]
    public void An_unknown_switch_or_a_missing_value_is_an_error(string line, string error)
    {
        var words = Invocation.Parse(line.Split(' ')).For(OfferedPalettes.Client).Words;
        Assert.False(Node.TryParse(words, out _, out _, out var said));
        Assert.Contains(error, said, StringComparison.Ordinal);
    }

    [Fact]
    public void A_flag_takes_true_and_false_only() => Assert.Contains(
        "true or false, not 'maybe'",
        Assert.Throws<UsageException>(() => Invocation.Parse(["cluster", "leave", "--wait=maybe"]).For(OfferedPalettes.Client)).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData(new byte[] { (byte)'5', (byte)'\n' }, "5\n")]
    [InlineData(new byte[] { 0xef, 0xbb, 0xbf, 0xc3, 0xa4 }, "ä")]
    [InlineData(new byte[] { 0xff, 0xfe, 0xe4, 0x00 }, "ä")]
    public void A_value_can_be_read_from_a_file(byte[] content, string value)
    {
        using var file = new ScratchFile(content);
        Assert.Contains(("-v", value), Sent(["register", "put", "-k", "a", $"-v@{file.Path}"]).Arguments);
        Assert.Contains(("--value", value), Sent(["register", "put", "-k", "a", "--value@", file.Path]).Arguments);
    }

    [Theory]
    [InlineData(new byte[] { (byte)'a', 0xe4, (byte)'b' }, "not UTF-8: it contains the byte 0xE4")]
    [InlineData(new byte[] { 0xef, 0xbb, 0xbf, 0xe4, (byte)'b' }, "not UTF-8: it contains the byte 0xE4")]
    public void A_file_that_is_not_valid_text_is_rejected_with_a_reason(byte[] content, string reason)
    {
        using var file = new ScratchFile(content);
        Assert.Contains(reason, Assert.Throws<UsageException>(() => Sent(["register", "put", "-k", "a", $"-v@{file.Path}"])).Message, StringComparison.Ordinal);
    }

    private static Command Sent(string[] typed)
    {
        var words = Invocation.Parse(typed).For(OfferedPalettes.Client).Words;
        Assert.True(Node.TryParse(words, out _, out var command, out var error), $"{string.Join(' ', typed)}: {error}");
        return command;
    }
}
