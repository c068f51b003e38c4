using System.CommandLine;
using System.CommandLine.Help;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppInit;
using ActorDist.Lab.Checking;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Launcher;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Node;

namespace ActorDist.Lab;

/// <summary>Builds the command line <c>lab</c>.</summary>
internal static class LabCommand
{
    /// <summary>Serializes edits to the help texts, which concurrent callers share because some options are static.</summary>
    private static readonly Lock SharedOptions = new();

    /// <summary>Only the commands of this project.</summary>
    public static Command Create() => Create(
        [("Run a cluster", ClusterCommands(mutants: [])), ("Test your own system", [CheckHistoryCommand.Create()])],
        unlisted: [],
        "For experiments, exercises and benchmarks, run: ./scripts/lab.sh --help");

    /// <param name="groups">The commands, under the titles that the help shows.</param>
    /// <param name="unlisted">Commands that the help leaves out.</param>
    /// <param name="footer">The last paragraphs of the help.</param>
    public static Command Create(IReadOnlyList<(string Title, Command[] Commands)> groups, IEnumerable<Command> unlisted, string footer)
    {
        // A RootCommand would take its name from the executable.
        var root = new Command("lab", "Starts ActorDist clusters, injects faults and checks the results.")
        {
            new HelpOption { Action = new LabHelp(groups, footer) },
            new VersionOption { Action = new PrintVersion() },
        };
        foreach (var command in groups.SelectMany(group => group.Commands).Concat(unlisted))
            root.Add(command);
        lock (SharedOptions)
        {
            LongChoices.MoveToDescriptions(root);
            AdaptHints(root, Installation.Current);
        }

        return root;
    }

    public static Command[] ClusterCommands(IEnumerable<string> mutants)
    {
        var cluster = ClusterCommand.Create();
        cluster.Add(DashboardCommand.Create());
        return [DemoCommand.Create(mutants), cluster, InitCommand.Create(), CloudCommand.Create(), WebServerCommand.Create()];
    }

    /// <summary>Makes the examples in the help name commands that the user has.</summary>
    internal static void AdaptHints(Symbol symbol, Installation installation)
    {
        if (symbol.Description is { } description)
            symbol.Description = installation.Hint(description);
        foreach (var child in (symbol as Command)?.Children ?? [])
            AdaptHints(child, installation);
    }
}
