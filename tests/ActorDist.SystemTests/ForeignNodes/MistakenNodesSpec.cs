using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>If a program breaks the node protocol, the verdict explains the mistake and quotes the program's output.</summary>
[FullTier]
public sealed class MistakenNodesSpec : IDisposable
{
    /// <summary>Shell functions that read a message and reply to its sender. The first message is init.</summary>
    private const string Beginning = """
        hear() { read -r line || exit 0; [[ $line =~ \"src\":\"([^\"]*)\" ]]; you=${BASH_REMATCH[1]}; [[ $line =~ \"msg_id\":([0-9]+) ]]; number=${BASH_REMATCH[1]}; }
        say() { echo "{\"src\":\"n0\",\"dest\":\"${2:-$you}\",\"body\":{\"type\":\"$1\",\"in_reply_to\":$number$more}}"; }
        hear

        """;

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-mistaken-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Theory]
    [InlineData("echo Listening; sleep 9", "line 1 of its standard output is not JSON: Listening")]
    [InlineData("say init_ok; echo 'no luck' >&2; exit 3", "exited with code 3", "no luck")]
    [InlineData("say init_ok; say hello n9; sleep 9", "sent a message to \"n9\" in line 2")]
    [InlineData("say ok; sleep 9", "instead of init_ok")]
    [InlineData("say init_ok; hear; say echo_ok; sleep 9", "\"echo\" is missing")]
    [InlineData("say init_ok; hear; say echo; sleep 9", "the type must be echo_ok")]
    [InlineData("say init_ok; while hear; do say error; done", "echo requests succeeded", "error without a code")]
    public async Task Should_report_the_protocol_mistake_of_a_node(string rest, params string[] sentences)
    {
        var found = await RunAsync(rest);

        Assert.Equal(1, found.ExitCode);
        Assert.All(sentences, sentence => Assert.Contains(sentence, found.Verdict, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Should_not_blame_a_node_for_busy_and_precondition_failed_replies()
    {
        var found = await RunAsync("""say init_ok; more=',"code":22'; while hear; do say error; more=',"code":11'; done""");

        Assert.Equal(3, found.ExitCode);
        Assert.Contains("precondition-failed", found.Report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_refuse_a_program_that_cannot_be_started() =>
        Assert.Equal((2, null), await NodeTestRun.RunAsync(_home, "--bin", "./no-such-node") is var (exit, run, _) ? (exit, run) : default);

    private async Task<NodeTestRun> RunAsync(string rest)
    {
        var program = Path.Combine(_home, "node");
        await File.WriteAllTextAsync(program, Beginning + rest + "\n", TestContext.Current.CancellationToken);
        return await NodeTestRun.RunAsync(_home, "-w", "echo", "--bin", "bash", "--node-count", "1", "--time-limit", "1", "--rate", "20", "--recovery", "0", "--", program);
    }
}
