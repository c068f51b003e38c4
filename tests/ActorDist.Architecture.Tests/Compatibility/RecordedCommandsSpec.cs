using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>ReleasedBehaviourSpec takes minutes, so this checks in the default tier that its scripts leave no command out.</summary>
public sealed class RecordedCommandsSpec
{
    private const string Scripts = "tests/ActorDist.SystemTests/ReleasedBehaviour";
    private const string UsageError = "  json {\"exit\":2";

    [Fact]
    public void Every_pbm_command_has_a_recorded_answer()
    {
        var palettes = ProgramSurfaces.Palettes().ToDictionary(palette => palette.ModuleName, StringComparer.Ordinal);
        var unrecorded = palettes.Values
            .SelectMany(palette => palette.Commands.Select(command => $"{palette.ModuleName} {command.Name}"))
            .ToHashSet(StringComparer.Ordinal);

        foreach (var words in AnsweredCommandLines().Select(line => line.Split(' ')))
            unrecorded.Remove($"{words[0]} {palettes[words[0]].Find(words, out _)?.Name}");

        Assert.True(
            unrecorded.Count == 0,
            $"Add a step for each of these to a script in {Scripts}, and record it as CONTRIBUTING.md describes:\n"
            + string.Join('\n', unrecorded.Order(StringComparer.Ordinal)));
    }

    /// <summary>An invalid command line never reaches its command, so it does not count.</summary>
    private static IEnumerable<string> AnsweredCommandLines()
    {
        var folder = Path.GetFullPath($"../../../../{Scripts}", AppContext.BaseDirectory);
        string[] lines = [.. Directory.GetFiles(folder, "*.txt").SelectMany(File.ReadLines)];
        foreach (var (step, answer) in lines.Zip(lines.Skip(1)))
        {
            var isAnswered = answer.StartsWith("  json ", StringComparison.Ordinal);
            var isValid = !answer.StartsWith(UsageError, StringComparison.Ordinal);
            if (step.Split(' ', 2) is ["pbm", var commandLine] && isAnswered && isValid)
                yield return commandLine;
        }
    }
}
