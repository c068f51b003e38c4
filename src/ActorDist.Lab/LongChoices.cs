using System.CommandLine;
using System.CommandLine.Completions;

namespace ActorDist.Lab;

/// <summary>Help lists the values that an option takes in its first column, which is as wide as its widest row: a long list leaves no room for what anything means.</summary>
internal static class LongChoices
{
    private const int Widest = 30;

    /// <summary>Has long lists stand in the descriptions, for a command and all below it.</summary>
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
