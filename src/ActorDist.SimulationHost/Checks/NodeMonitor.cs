using ActorDist.Lab.Runs;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Ends the run at the first exit, exception or logged error that no fault explains.</summary>
internal sealed class NodeMonitor(RunRecorder run)
{
    /// <summary>A node may learn this many seconds late that a fault got it downed.</summary>
    private const double Aftermath = 60;

    private const string FullDisk = "full-disk";

    private readonly List<string> _violations = [];

    /// <summary>Errors that are the documented reaction to a fault, with the start of that fault's name. An empty name is any fault.</summary>
    private static readonly (string Text, string Fault)[] Expected =
    [
        // Akka.Remote reports every lost connection like this.
        ("Akka.Remote.EndpointDisassociatedException", ""),
        ("Error caught channel", ""),
        ("association. Handshake timed out", ""),
        // Without TLS, Akka.Remote takes a TCP reset for the peer's shutdown, forgets its sequence numbers, and is then quarantined.
        ("Akka.Remote.ResendUnfulfillableException", "reset"),
        // Cluster.Sharding retries until a majority of the members answers.
        ("The ShardCoordinator was unable to", ""),
        ("No space left on device", FullDisk),
        // After the storage has failed, its engines cancel the calls of background actors until the node has shut down.
        ("error A task was canceled.", FullDisk),
    ];

    public string? Violation => _violations.FirstOrDefault();

    public void Crashed(SimulatedNode node, Exception exception)
    {
        Console.WriteLine($"Unhandled exception. {exception}");
        Report("crash", node.Name, $"ended with an unhandled {exception.GetType().Name}: {exception.Message}");
    }

    public void Exited(SimulatedNode node, int code, string lastLine)
    {
        var isExplained = !node.MustStayUp && (code is SimulatedNode.Failed or SimulatedNode.CannotStart ? node.IsDamaged || Follows(FullDisk, node.Name) : Follows("", node.Name));
        if (!isExplained)
            Report("exit", node.Name, $"exited with code {code}{(node.MustStayUp ? " on the side of the majority" : "")}. Its log ends with: {lastLine}");
    }

    public void Logged(string machine, string line)
    {
        if (line.Split(' ', 3) is [_, "error" or "fatal", _]
            && !Expected.Any(each => line.Contains(each.Text, StringComparison.Ordinal) && Follows(each.Fault, machine)))
        {
            Report("error", machine, $"logged: {line}");
        }
    }

    /// <summary>A full disk explains failures only on its own node.</summary>
    private bool Follows(string fault, string node) => run.Faults.Any(each => each.What.StartsWith(fault, StringComparison.Ordinal)
        && each.To > (run.Now / 1e9) - Aftermath
        && (fault is not FullDisk || each.What.Split(' ', ',').Contains(node, StringComparer.Ordinal)));

    private void Report(string check, string node, string what) => _violations.Add($"{check}: at {run.Now / 1e9:0.000} s, {node} {what}");
}
