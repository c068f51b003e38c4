namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>A logged error or a failed exit that is the expected reaction to some faults.</summary>
/// <param name="Name">Its name in a sweep's counts.</param>
/// <param name="Text">Part of the log line. It is the exception's type if the library logs one.</param>
/// <param name="Faults">The kinds of fault that explain it.</param>
/// <param name="Seconds">How long they do so after their end.</param>
/// <param name="OfPeer">A fault also explains it on a node that was talking to the faulty one.</param>
internal sealed record Exemption(string Name, string Text, string[] Faults, double Seconds, bool OfPeer = false)
{
    public const string Quarantine = "Akka.Remote.ResendUnfulfillableException";

    /// <summary>Stands for the log line of a node that exits with an error.</summary>
    public const string FailedExit = "exited with an error";

    /// <summary>Counts as a fault: a node stopped because the failover rule requires it.</summary>
    public const string Downed = "downed";

    /// <summary>The faults that end a process or keep it from its peers.</summary>
    private static readonly string[] Disconnecting =
    [
        "kill", "restart", "stop", "pause", "stutter", "power-loss", "blackout", "torn-log", "damaged-log", "full-disk", "wipe",
        "replace", "remove-wrong-replica", "restart-alone", "wipe-alone", "cut", "one-way", "isolate", "cut-link", "bridge", "ring",
        "delay", "throttle", "reset", Downed,
    ];

    public static IReadOnlyList<Exemption> All { get; } =
    [
        // Akka.Remote reports every lost connection as an error.
        new("lost connection", "Akka.Remote.EndpointDisassociatedException", Disconnecting, 60, OfPeer: true),
        new("broken channel", "Error caught channel", Disconnecting, 60, OfPeer: true),
        new("handshake timeout", "association. Handshake timed out", Disconnecting, 60, OfPeer: true),
        new("connect timeout", "association. Associate timed out", Disconnecting, 60, OfPeer: true),
        // Cluster.Sharding retries until a majority of the members answers. The shards check limits the delay.
        new("coordinator retry", "The ShardCoordinator was unable to", Disconnecting, 60, OfPeer: true),
        // Without TLS, Akka.Remote takes a TCP reset for the peer's shutdown, forgets its sequence numbers, and is then quarantined.
        new("quarantine", Quarantine, ["reset"], 60, OfPeer: true),
        // SIGTERM during the start cancels it.
        new("cancelled start", "Hosting failed to start | System.Threading.Tasks.TaskCanceledException", ["stop"], 1),
        // A node that is downed while it leaves waits for its shutdown phase to time out. Akka tries to restart its replicator meanwhile.
        new("downed while leaving", "Cluster node must not be terminated", ["stop"], 60),
        // A write that was under way when the disk filled makes the storage fail. It cancels background calls, and the node shuts down.
        new("no space", "No space left on device", ["full-disk"], 60),
        new("cancelled call", "error A task was canceled.", ["full-disk"], 60),
        new("failed storage", FailedExit, ["full-disk"], 60),
    ];

    /// <summary>Returns the exemption for a node's log line, or null.</summary>
    /// <param name="line">The line.</param>
    /// <param name="node">The node that logged it.</param>
    /// <param name="peers">The nodes that the line may be about.</param>
    /// <param name="faults">The faults so far, each with the seconds since its end.</param>
    public static Exemption? For(string line, string node, string[] peers, IEnumerable<(string Kind, string[] Nodes, double Ago)> faults) =>
        All.FirstOrDefault(each => line.Contains(each.Text, StringComparison.Ordinal) && faults.Any(fault =>
            fault.Ago <= each.Seconds
            && each.Faults.Contains(fault.Kind, StringComparer.Ordinal)
            // These shapes also cut links between nodes that they do not name.
            && (fault.Kind is "bridge" or "ring"
                || fault.Nodes.Intersect([node, .. each.OfPeer ? peers : []], StringComparer.Ordinal).Any())));
}
