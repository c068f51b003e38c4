using System.CommandLine;
using System.CommandLine.Completions;

namespace ActorDist.Lab;

/// <summary>Keeps long lists of allowed values out of the help's first column, where they would squeeze the descriptions.</summary>
internal static class LongChoices
{
    private const int Widest = 30;

    /// <summary>Moves long value lists into the descriptions of a command and its subcommands.</summary>
    public static void MoveToDescriptions(Command command)
    {
        foreach (var option in command.Options.Where(option => option.HelpName is null && Move(option)))
            option.HelpName = "name";
        foreach (var argument in command.Arguments.Where(argument => argument.HelpName is null && Move(argument)))
            argument.HelpName = argument.Name;
        foreach (var below in command.Subcommands)
            MoveToDescriptions(below);
    }

    private static bool Move(Symbol symbol)
    {
        string[] choices = [.. symbol.GetCompletions(CompletionContext.Empty).Select(choice => choice.Label)];
        if (string.Join('|', choices).Length <= Widest)
            return false;
        if (!choices.All(choice => symbol.Description?.Contains(choice, StringComparison.Ordinal) == true))
            symbol.Description += $" One of: {string.Join(", ", choices)}.";
        return true;
    }
}
