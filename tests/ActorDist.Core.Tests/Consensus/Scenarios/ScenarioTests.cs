using Xunit;

namespace ActorDist.Core.Tests.Consensus.Scenarios;

/// <summary>Runs the commands of each file in tests/consensus-scenarios, and compares the messages with those in the file.</summary>
public sealed class ScenarioTests
{
    private static readonly string Root = Path.GetFullPath("../../../..", AppContext.BaseDirectory);
    private static readonly string Folder = Path.Combine(Root, "tests/consensus-scenarios");

    public static TheoryData<string> Files => [.. new DirectoryInfo(Folder).GetFiles("*.txt").Select(file => file.Name)];

    [Theory]
    [MemberData(nameof(Files))]
    public void The_replicas_send_the_messages_that_the_file_shows(string file)
    {
        var path = Path.Combine(Folder, file);
        var scenario = new Scenario();
        List<string> transcript = [];
        foreach (var line in File.ReadAllLines(path).Where(line => !line.StartsWith(' ')))
        {
            transcript.Add(line);
            if (line.Length > 0 && !line.StartsWith('#'))
                transcript.AddRange(scenario.Run(line).Select(output => "    " + output));
        }

        if (Environment.GetEnvironmentVariable("ACTORDIST_UPDATE_SCENARIOS") is "1")
            File.WriteAllText(path, string.Join('\n', transcript) + '\n');
        Assert.Equal(File.ReadAllLines(path), transcript, StringComparer.Ordinal);
        Assert.Empty(scenario.InFlight);
    }
}
