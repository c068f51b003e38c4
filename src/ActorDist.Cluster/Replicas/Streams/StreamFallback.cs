namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>A reachable peer to which this node replicates over Akka.Remote, because its replica stream keeps failing.</summary>
/// <param name="Node">The peer's name.</param>
/// <param name="Address">The peer's stream address, as host:port.</param>
/// <param name="Error">Why the last attempt failed.</param>
internal sealed record StreamFallback(string Node, string Address, string Error)
{
    /// <summary>The problem and its remedy, for operators.</summary>
    public string Message =>
        $"The replica stream to {Node} at {Address} is down: {Error}. Replication continues over Akka.Remote, which is slower. "
        + "Check that actordist.registers.stream-port is set and open between the nodes, and that their certificates are valid.";
}
