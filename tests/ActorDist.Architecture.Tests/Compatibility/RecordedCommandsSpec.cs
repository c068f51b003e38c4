using ActorDist.Agent;
using ActorDist.Cluster.Commands;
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

    [Fact]
    public void The_fault_commands_of_an_application_are_written_like_those_of_a_node()
    {
        var node = ProgramSurfaces.Palettes().Single(palette => palette.ModuleName is "fault");

        Assert.Equal("fault", LinkPalette.Definition.ModuleName);
        Assert.Subset(FormsOf(node), FormsOf(LinkPalette.Definition));

        static HashSet<string> FormsOf(CommandPalette palette) => palette.Commands
            .SelectMany(command => command.Arguments
                .SelectMany(argument => argument.Switch.Select(name => $"{command.Name} {name} {argument.Name} {argument.TakesValue}"))
                .Append(command.Name))
            .ToHashSet(StringComparer.Ordinal);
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
