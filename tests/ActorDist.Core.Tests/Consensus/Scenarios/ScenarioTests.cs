using Xunit;

namespace ActorDist.Core.Tests.Consensus.Scenarios;

/// <summary>Runs the commands of each file in tests/consensus-scenarios, and compares the messages with those in the file.</summary>
public sealed class ScenarioTests
{
    private static readonly ScenarioFiles Folder = new("consensus-scenarios");

    public static TheoryData<string> Files => Folder.Names;

    [Theory]
    [MemberData(nameof(Files))]
    public void The_replicas_send_the_messages_that_the_file_shows(string file) => Folder.AssertMatches(file, Transcript);

    [Theory]
    [InlineData("deliver n1->n2")]
    [InlineData(" deliver  n1 -> n2 ")]
    [InlineData("Deliver\tN1 -> N2")]
    public void Spacing_and_case_do_not_change_a_command(string command)
    {
        var transcript = Transcript(["n1 add 1", command, "deliver"]);

        Assert.Equal([command, "    n1 -> n2  Prepare 1@n1", "deliver"], transcript[1..4], StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("n5 add 1", "Line 1, 'n5 add 1': 'n5' is not a node.")]
    [InlineData("deliver n1 -> n5", "Line 1, 'deliver n1 -> n5': 'n5' is not a node.")]
    [InlineData("deliver n1 n2", "Line 1, 'deliver n1 n2': Use 'deliver', ")]
    [InlineData("n1 add 1.5", "Line 1, 'n1 add 1.5': After a node, use add N")]
    [InlineData("n1 retry", "Line 1, 'n1 retry': There is nothing to retry.")]
    [InlineData("n1 crash\n\nn1 add 1", "Line 3, 'n1 add 1': n1 has crashed.")]
    [InlineData("n1 add 1", "End with 'deliver' or 'lose'. These messages are still in flight:\nn1 -> n2  Prepare 1@n1")]
    public void An_invalid_scenario_gets_an_error_that_says_what_to_change(string text, string expected)
    {
        var error = Assert.Throws<FormatException>(() => Transcript(text.Split('\n')));

        Assert.StartsWith(expected, error.Message, StringComparison.Ordinal);
    }

    private static List<string> Transcript(string[] lines)
    {
        var scenario = new Scenario();
        var transcript = ScenarioFiles.Transcript(lines, scenario.Run);

        var inFlight = string.Join('\n', scenario.InFlight.Select(MessageText.Of));
        if (inFlight.Length > 0)
            throw new FormatException($"End with 'deliver' or 'lose'. These messages are still in flight:\n{inFlight}");
        return transcript;
    }
}
