using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Runs;
using ActorDist.SimulationHost.Checks.Failover;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Ends the run at the first exit, exception or logged error that no fault explains.</summary>
internal sealed class NodeMonitor(RunRecorder run)
{
    /// <summary>A fault explains errors for this many seconds after its end.</summary>
    private const double Aftermath = 60;

    private const string FullDisk = "full-disk";
    private const string Quarantine = "Akka.Remote.ResendUnfulfillableException";

    private readonly List<string> _violations = [];

    /// <summary>Errors that are the documented reaction to a fault, with the start of that fault's name. An empty name is any fault.</summary>
    private static readonly (string Text, string Fault)[] Expected =
    [
        // Akka.Remote reports every lost connection like this.
        ("Akka.Remote.EndpointDisassociatedException", ""),
        ("Error caught channel", ""),
        ("association. Handshake timed out", ""),
        ("association. Associate timed out", ""),
        // SIGTERM during the start cancels it.
        ("Hosting failed to start | System.Threading.Tasks.TaskCanceledException", "stop"),
        // A node that is downed while it leaves waits for its shutdown phase to time out. Akka tries to restart its replicator meanwhile.
        ("Cluster node must not be terminated", "stop"),
        // Without TLS, Akka.Remote takes a TCP reset for the peer's shutdown, forgets its sequence numbers, and is then quarantined.
        (Quarantine, "reset"),
        // Cluster.Sharding retries until a majority of the members answers.
        ("The ShardCoordinator was unable to", ""),
        ("No space left on device", FullDisk),
        // After the storage has failed, its engines cancel the calls of background actors until the node has shut down.
        ("error A task was canceled.", FullDisk),
    ];

    public FailoverMonitor Failover { get; set; } = null!;

    public string? Violation => _violations.FirstOrDefault();

    /// <summary>Why a node refused its first start, on an empty disk.</summary>
    public string? RejectedSettings { get; private set; }

    public void Crashed(SimulatedNode node, Exception exception)
    {
        Console.WriteLine($"Unhandled exception. {exception}");
        Report("crash", node.Name, $"ended with an unhandled {exception.GetType().Name}: {exception.Message}");
    }

    public void Exited(SimulatedNode node, int code, string lastLine)
    {
        if (code == SimulatedNode.CannotStart && node.Starts == 1 && run.Faults.Count == 0)
            RejectedSettings ??= lastLine;
        var hasFailed = code is SimulatedNode.Failed or SimulatedNode.CannotStart;
        if (!(hasFailed ? node.IsDamaged || Follows(FullDisk, node.Name) : Failover.MayStop(node)))
            Report("exit", node.Name, $"exited with code {code}. Its log ends with: {lastLine}");
    }

    public void Logged(string machine, string line)
    {
        if (line.Contains(Quarantine, StringComparison.Ordinal))
            Failover.Quarantined(machine, line);
        if (line.Split(' ', 3) is [_, "error" or "fatal", _]
            && !Expected.Any(each => line.Contains(each.Text, StringComparison.Ordinal) && Follows(each.Fault, machine)))
        {
            Report("error", machine, $"logged: {line}");
        }
    }

    /// <summary>
    /// Whether a recent fault of this kind can explain a failure on the node. A full disk explains failures only on its own node.
    /// </summary>
    private bool Follows(string fault, string node) => Recent().Any(each =>
        each.Kind.Name.StartsWith(fault, StringComparison.Ordinal) && (fault is not FullDisk || each.Nodes.Contains(node, StringComparer.Ordinal)));

    private IEnumerable<(Nemesis Kind, string[] Nodes)> Recent() =>
        from fault in run.Faults
        where fault.To > (run.Now / 1e9) - Aftermath
        let label = fault.What.Split(' ')
        select (KnownNemeses.Of(label[0]), label[1].Split(','));

    public void Report(string check, string node, string what) => _violations.Add($"{check}: at {run.Now / 1e9:0.000} s, {node} {what}");
}
