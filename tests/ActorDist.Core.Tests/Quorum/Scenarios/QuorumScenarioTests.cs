using Xunit;

namespace ActorDist.Core.Tests.Quorum.Scenarios;

/// <summary>Runs the commands of each file in tests/quorum-scenarios, and compares the messages with those in the file.</summary>
public sealed class QuorumScenarioTests
{
    private static readonly ScenarioFiles Folder = new("quorum-scenarios");

    public static TheoryData<string> Files => Folder.Names;

    [Theory]
    [MemberData(nameof(Files))]
    public void The_replicas_send_the_messages_that_the_file_shows(string file) =>
        Folder.AssertMatches(file, lines => ScenarioFiles.Transcript(lines, new QuorumScenario().Run));
}
