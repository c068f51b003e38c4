using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.DebugNode;

/// <summary>Makes this process a node of the cluster that cluster.sh has started.</summary>
internal static class LocalNode
{
    private const string Up = "./scripts/cluster.sh up 3 --profile debug";

    /// <summary>Stops the node, and records this process in its place. cluster.sh and the dashboard then treat it as any other.</summary>
    /// <returns>The command line that the launcher would have given to the node.</returns>
    /// <exception cref="ClusterException">No suitable cluster exists, or it has no such node.</exception>
    public static async Task<string[]> ReplaceAsync(string name, CancellationToken cancellation)
    {
        var home = new ClusterHome(FindHome());
        if (home.Nodes.Count == 0)
            throw new ClusterException($"There is no cluster in {home.Folder}. Start one with: {Up}");
        if (home.Spec.Profile is not "debug")
        {
            throw new ClusterException($"The cluster has the profile {home.Spec.Profile}, which removes a node at a breakpoint. "
                + $"Run ./scripts/cluster.sh down, and then ./scripts/cluster.sh up {home.Nodes.Count} --profile debug "
                + "with your other options.");
        }

        using var change = home.Lock();
        var node = home.Node(name);
        if (home.Spec.App is { } app)
            throw new ClusterException($"The cluster in {home.Folder} runs {app.Name}. Attach to a pid that cluster.sh status shows.");
        Console.WriteLine($"Restarting {name} of {home.Folder} in this process.");
        await node.EndAsync(ClusterControl.LeaveTimeout, cancellation);

        var launch = new InThisProcess(ProcessTable.Current);
        ProcessTable.Current = launch;
        node.Start(home.Spec, home.Spec.Seeds());
        return launch.Arguments;
    }

    /// <summary>Each IDE chooses another working directory, so the checkout is found from artifacts/bin/PROJECT/CONFIGURATION.</summary>
    private static string FindHome() => Environment.GetEnvironmentVariable("ACTORDIST_HOME") is { Length: > 0 } chosen
        ? chosen
        : Path.Combine(AppContext.BaseDirectory, "../../../../.actordist");

    /// <summary>Keeps the arguments of a start, and reports this process as the started one.</summary>
    private sealed class InThisProcess(ProcessTable real) : ProcessTable
    {
        public string[] Arguments { get; private set; } = [];

        public override (ProcessIdentity? Identity, Func<int> ExitCode) Start(string executable, string[] arguments, string outputFile)
        {
            Arguments = arguments;
            return (real.Find(Environment.ProcessId), () => Environment.ExitCode);
        }

        public override char? StateOf(ProcessIdentity process) => real.StateOf(process);

        public override bool Send(ProcessIdentity process, Signal signal) => real.Send(process, signal);
    }
}
