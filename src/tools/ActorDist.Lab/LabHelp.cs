using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace ActorDist.Lab;

/// <summary>Prints <c>lab --help</c> with the commands grouped by task. Subcommands keep the standard help.</summary>
internal sealed class LabHelp(IReadOnlyList<(string Title, Command[] Commands)> groups, string footer) : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var root = parseResult.RootCommandResult.Command;
        if (parseResult.CommandResult.Command != root)
            return new HelpAction().Invoke(parseResult);

        var output = parseResult.InvocationConfiguration.Output;
        output.WriteLine($"{root.Description}\n\nUsage:\n  lab COMMAND [options]\n  lab COMMAND --help\n  lab --version");
        var width = groups.SelectMany(group => group.Commands).Max(command => command.Name.Length);
        foreach (var (title, commands) in groups)
        {
            output.WriteLine($"\n{title}:");
            foreach (var command in commands)
                output.WriteLine($"  {command.Name.PadRight(width)}  {FirstSentence(command.Description ?? "")}");
        }

        output.WriteLine($"\n{footer}");
        return 0;
    }

    private static string FirstSentence(string text) => text.ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.');
}
