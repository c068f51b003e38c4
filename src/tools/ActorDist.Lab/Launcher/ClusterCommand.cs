using System.CommandLine;
using ActorDist.Harness.Processes;
using ActorDist.Pbm;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster</c>: a cluster of node processes that stays until it is taken down.</summary>
internal static class ClusterCommand
{
    private static readonly Option<string> Home = new("--home")
    {
        Description = "Directory for the cluster's process IDs, data and logs (default: $ACTORDIST_HOME, or .actordist).",
        DefaultValueFactory = _ => DefaultHome.ForNewCluster,
        Recursive = true,
    };

    /// <summary>The command with its verbs, except for that of the dashboard, which builds on them.</summary>
    public static Command Create() => new("cluster", "Start, inspect, break and stop a cluster of node processes on this machine.")
    {
        Home,
        UpCommand.Create(),
        StatusCommand.Create(),
        TrafficCommand.Create(),
        FollowCommand.Create(),
        KillCommand.Create(),
        NodeVerbs.Stop(),
        StartCommand.Create(),
        RestartCommand.Create(),
        NodeVerbs.Pause(),
        NodeVerbs.Resume(),
        NodeVerbs.Logs(),
        DownCommand.Create(),
    };

    /// <summary>The value of <c>--home</c>, or null if the command line has none.</summary>
    internal static string? TypedHome(ParseResult parsed) => parsed.GetResult(Home) is { Tokens: [var typed] } ? typed.Value : null;

    /// <summary>The cluster that the user chose, else the one in the working directory, else the only one that is started.</summary>
    internal static ClusterHome OpenHome(ParseResult parsed, bool mayCreate = false)
    {
        if (mayCreate || TypedHome(parsed) is not null || DefaultHome.Elsewhere() is not [var folder, ..] folders)
            return new ClusterHome(parsed.GetRequiredValue(Home));
        if (folders.Length > 1)
            throw new ClusterException(DefaultHome.Ambiguous(folders));
        Console.Error.WriteLine($"note: using the cluster in {folder}");
        return new ClusterHome(folder);
    }
}
