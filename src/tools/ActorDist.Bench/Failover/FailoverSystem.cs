namespace ActorDist.Bench.Failover;

/// <summary>A named failover configuration to compare.</summary>
/// <param name="Name">The name on the command line and in tables.</param>
/// <param name="Settings">Overrides of the profile, path=value.</param>
internal sealed record FailoverSystem(string Name, IReadOnlyList<string> Settings)
{
    private const string Unhurried = "actordist.takeover.hurry=off";
    private static readonly string[] WithoutEvidence = ["actordist.takeover.evidence=off", "actordist.takeover.early-minority.enabled=off", Unhurried];

    /// <summary>
    /// The configurations: crash evidence, crash evidence at the pace of Akka's periodic rounds, a tuned split brain resolver alone, and
    /// Akka's defaults.
    /// </summary>
    public static IReadOnlyList<FailoverSystem> All { get; } =
    [
        new("evidence", []),
        new("unhurried", [Unhurried]),
        new("resolver",
        [
            .. WithoutEvidence,
            "akka.cluster.split-brain-resolver.stable-after=2500ms",
            "akka.cluster.down-removal-margin=2500ms",
        ]),
        new("defaults",
        [
            .. WithoutEvidence,
            "akka.cluster.gossip-interval=1s",
            "akka.cluster.leader-actions-interval=1s",
            "akka.cluster.unreachable-nodes-reaper-interval=1s",
            "akka.cluster.failure-detector.heartbeat-interval=1s",
            "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s",
            "akka.cluster.failure-detector.expected-response-after=1s",
            "akka.cluster.split-brain-resolver.stable-after=20s",
            "akka.cluster.down-removal-margin=20s",
            "akka.cluster.sharding.retry-interval=2s",
            "akka.cluster.sharding.waiting-for-state-timeout=2s",
            "akka.cluster.sharding.updating-state-timeout=5s",
            "akka.cluster.sharding.coordinator-failure-backoff=5s",
        ]),
    ];
}
