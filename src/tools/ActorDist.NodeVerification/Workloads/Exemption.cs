using System.Net.Sockets;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>An allowed error or a waived check. This file lists them all. <see cref="FaultWindows"/> applies and counts them.</summary>
/// <param name="Name">Its name in a sweep's counts.</param>
/// <param name="Faults">The kinds of fault that explain it. If there are none, it covers one request or object.</param>
/// <param name="Seconds">How long they do so after their end.</param>
/// <param name="Reach">The nodes for which they do so.</param>
internal sealed record Exemption(string Name, string[] Faults, double Seconds, Exemption.Scope Reach)
{
    /// <summary>Starts its name in a sweep's counts.</summary>
    public const string Prefix = "exempt: ";

    /// <summary>Conditions that the lab causes or observes, and that count as faults.</summary>
    public const string Downed = "downed", ClockError = "clock-error", OtherReplicas = "other-replicas", OtherTimeouts = "other-timeouts",
        Disaster = "disaster", NoReserve = "no-reserve";

    /// <summary>The seconds after which a node may itself resend a scaling request, or forward a put to a second primary.</summary>
    public const double EarliestResend = 0.1, ForwardTimeout = 0.2;

    private const int NoSpace = 28;

    /// <summary>The faults that end a process or keep it from its peers.</summary>
    private static readonly string[] Disconnecting =
    [
        "kill", "restart", "stop", "pause", "stutter", "power-loss", "blackout", "torn-log", "damaged-log", "full-disk", "wipe",
        "replace", "remove-wrong-replica", "restart-alone", "wipe-alone", "cut", "one-way", "isolate", "cut-link", "bridge", "ring",
        "delay", "throttle", "reset", Downed,
    ];

    /// <summary>The faults that can delay a request.</summary>
    private static readonly string[] Disturbing = [.. Disconnecting, "slow-disk", "grow", "shrink", "cancel-change"];

    public enum Scope
    {
        /// <summary>Only the faulty node.</summary>
        Node,

        /// <summary>Also a node that was talking to the faulty one.</summary>
        Peer,

        /// <summary>All nodes, because the check is about data or shards that they share.</summary>
        Cluster,
    }

    /// <summary>
    /// Last-write-wins, cooldowns and schedules are unpredictable, on every node that receives a wrong timestamp. The fault ends when
    /// correct clocks have passed its timestamps. A request that carries one may be answered later.
    /// </summary>
    public static Exemption WrongClock { get; } = new("wrong clock", [ClockError], 60, Scope.Cluster);

    /// <summary>Until the operator has repaired the replica set, a copy may be lost, and two quorums need not overlap.</summary>
    public static Exemption ReplicaChange { get; } = new("replica change", [OtherReplicas], 0, Scope.Cluster);

    /// <summary>A resent request does not follow its name to another group, and the rejection of an unknown name is not final.</summary>
    public static Exemption ResentName { get; } = new("resent name", [], 0, Scope.Node);

    /// <summary>A put that reached two primaries has two dots, and a later write may replace only one.</summary>
    public static Exemption ResentPut { get; } = new("resent put", [], 0, Scope.Node);

    /// <summary>A schedule fires late if its group's shard has to fail over.</summary>
    public static Exemption LateSchedule { get; } = new("late schedule", Disturbing, 90, Scope.Cluster);

    /// <summary>The clients of <c>groups</c> give up after 60 s, which long faults and a failover can use up.</summary>
    public static Exemption LateGroup { get; } = new("late group", Disturbing, 0, Scope.Cluster);

    /// <summary>A backup leaves out a node that is unreachable, downed or restarting.</summary>
    public static Exemption PartialBackup { get; } = new("partial backup", Disturbing, 60, Scope.Peer);

    /// <summary>The model has no state for a group whose creation or deletion overlaps the backup.</summary>
    public static Exemption ChangingGroup { get; } = new("changing group", [], 0, Scope.Node);

    /// <summary>The model has no state for an object whose last step before the backup got no answer.</summary>
    public static Exemption UndecidedStep { get; } = new("undecided step", [], 0, Scope.Node);

    /// <summary>If a restored grant is read after its lease, a lost one looks like a released one.</summary>
    public static Exemption ExpiredGrant { get; } = new("expired grant", [], 0, Scope.Node);

    /// <summary>
    /// The bound for shards assumes a profile's own timeouts, and a cluster that is not being replaced. A slow node keeps its shards.
    /// </summary>
    public static Exemption NoDeadlines { get; } =
        new("no deadlines", [OtherTimeouts, Disaster, "delay", "throttle", "full-disk"], 0, Scope.Cluster);

    /// <summary>A write waits for the disks of a majority.</summary>
    public static Exemption SlowDisk { get; } = new("slow disk", ["slow-disk"], 0, Scope.Cluster);

    /// <summary>A slow owner keeps its requests until its peers have found it slow, and for good if a majority is as slow.</summary>
    public static Exemption SlowOwner { get; } = new("slow owner", ["delay", "throttle", "slow-disk"], 0, Scope.Cluster);

    /// <summary>
    /// A group may replace a server that a cloud fault has duplicated, hidden or left behind. This covers that server until it is
    /// deleted, or serves a converged group.
    /// </summary>
    public static Exemption StrayServer { get; } = new("stray server", [], 0, Scope.Node);

    /// <summary>A node must refuse to start on a damaged journal.</summary>
    public static Exemption RefusedStart { get; } = new("refused start", ["damaged-log"], 0, Scope.Node);

    /// <summary>A node cannot start on a full disk. If its storage fails later, it restarts itself unless it is asked to stop.</summary>
    public static Exemption FailedStorage { get; } = new("failed storage", ["full-disk"], 60, Scope.Node);

    /// <summary>With <c>keep-free = 0</c>, a node notices a full disk only when a write fails, and is ready until then.</summary>
    public static Exemption UnwatchedDisk { get; } = new("unwatched disk", [NoReserve], 0, Scope.Cluster);

    /// <summary>The errors that a node may log.</summary>
    public static IReadOnlyList<(Exemption Exemption, Func<LoggedError, bool> Matches)> Errors { get; } =
    [
        // Akka.Remote reports every lost connection as an error.
        (new("lost connection", Disconnecting, 60, Scope.Peer), error => error.Has("Akka.Remote.EndpointDisassociatedException")),
        (new("broken channel", Disconnecting, 60, Scope.Peer), error => error is (
            "Akka.Remote.Transport.DotNetty.TcpServerHandler" or "Akka.Remote.Transport.DotNetty.TcpClientHandler",
            SocketException or IOException)),
        // This actor and the next log only their timeouts without an exception.
        (new("association timeout", Disconnecting, 60, Scope.Peer), error => error is ("Akka.Remote.Transport.ProtocolStateActor", null)),
        // Cluster.Sharding retries until a majority of the members answers. The shards check limits the delay.
        (new("coordinator retry", Disconnecting, 60, Scope.Peer), error => error is ("Akka.Cluster.Sharding.DDataShardCoordinator", null)),
        // The .NET host reports a start that SIGTERM cancelled.
        (new("cancelled start", ["stop"], 1, Scope.Node), error => error
            is ("Microsoft.Extensions.Hosting.Internal.Host", OperationCanceledException)),
        // A node that is downed while it leaves waits for its shutdown phase to time out. Akka tries to restart its replicator meanwhile.
        (new("downed while leaving", ["stop"], 60, Scope.Node), error => error.Causes.Any(cause => cause
            is ArgumentException { TargetSite: { IsConstructor: true, DeclaringType.FullName: "Akka.DistributedData.Replicator" } })),
        // A storage that fails on a full disk reports it.
        (new("no space", ["full-disk"], 60, Scope.Node), error => error.Causes.Any(cause => cause is IOException { HResult: NoSpace })),
    ];
}
