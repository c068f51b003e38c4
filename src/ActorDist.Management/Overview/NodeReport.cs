using System.Text.Json.Serialization;
using ActorDist.Management.Problems;

namespace ActorDist.Management.Overview;

/// <summary>A snapshot of a node's state and its view of its peers.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Address">Its Akka address.</param>
/// <param name="Status">Its member status, such as Up or Leaving.</param>
/// <param name="Incarnation">Identifies this run of the node.</param>
/// <param name="UptimeSeconds">Seconds since start-up.</param>
/// <param name="Leader">The leader in this node's view, or empty.</param>
/// <param name="MemoryBytes">The process's working set.</param>
/// <param name="RequestsUnderWay">Pending scaling requests that were submitted to this node.</param>
/// <param name="RequestsAnswered">Scaling requests answered since start-up.</param>
/// <param name="EventsRecorded">Events recorded since start-up.</param>
/// <param name="ReplicasEpoch">The epoch of the known replica set, or 0 before bootstrap.</param>
/// <param name="Replicas">The node names in that set.</param>
/// <param name="Peers">Its view of each other member.</param>
/// <param name="Shards">The shards that it hosts.</param>
internal sealed record NodeReport(
    string Node,
    string Address,
    string Status,
    long Incarnation,
    double UptimeSeconds,
    string Leader,
    long MemoryBytes,
    long RequestsUnderWay,
    long RequestsAnswered,
    long EventsRecorded,
    long ReplicasEpoch,
    IReadOnlyList<string> Replicas,
    IReadOnlyList<PeerReport> Peers,
    IReadOnlyList<ShardReport> Shards) : OverviewProtocol.IOverviewMessage
{
    /// <summary>The entity types that have a region on the member, with or without shards.</summary>
    public IReadOnlyList<string> Regions { get; init; } = [];

    /// <summary>The cluster singletons that the member knows, including shard coordinators.</summary>
    public IReadOnlyList<SingletonReport> Singletons { get; init; } = [];

    /// <summary>
    /// True if the member does not report by itself. Its regions, shards and singletons were queried with Akka's own messages.
    /// Its peers and metrics are unknown, and left empty or 0.
    /// </summary>
    public bool IsIndirect { get; init; }

    /// <summary>Null if the member does not search for problems.</summary>
    internal IReadOnlyList<Problem>? Problems { get; init; }

    /// <summary>The messages that the member has lost since its start.</summary>
    internal IReadOnlyList<LostCount> Lost { get; init; } = [];

    internal static NodeReport Empty(string name, Akka.Cluster.Member member) =>
        new(name, member.Address.ToString(), member.Status.ToString(), member.UniqueAddress.Uid, 0, "", 0, 0, 0, 0, 0, [], [], []);

    /// <summary>
    /// Returns the report with only its suspected peers. This saves space, because the number of peer entries grows with the square of the
    /// cluster size.
    /// </summary>
    internal NodeReport WithoutHealthyPeers() =>
        this with { Peers = [.. Peers.Where(peer => !peer.IsReachable || !peer.IsAvailable || peer.Phi >= 1)] };
}

/// <summary>A cluster singleton, as one member sees it.</summary>
/// <param name="Path">The path of its manager, such as <c>/user/billing</c>.</param>
/// <param name="IsRunning">True if the instance runs on this member.</param>
internal sealed record SingletonReport(string Path, bool IsRunning);

/// <summary>How a node sees another member.</summary>
/// <param name="Node">The member's name.</param>
/// <param name="Address">Its address.</param>
/// <param name="Status">Its status in this node's gossip.</param>
/// <param name="IsReachable">False when some member cannot reach it, according to the gossip.</param>
/// <param name="IsAvailable">The verdict of this node's own failure detector; true when it does not watch the member.</param>
/// <param name="Phi">This node's suspicion; null when it does not watch the member.</param>
/// <param name="SinceLastHeartbeatMs">Milliseconds since the last heartbeat; null when it does not watch the member.</param>
internal sealed record PeerReport(
    string Node,
    string Address,
    string Status,
    bool IsReachable,
    bool IsAvailable,
    [property: JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)] double? Phi,
    double? SinceLastHeartbeatMs);

/// <summary>A shard on a node.</summary>
/// <param name="Type">The entity type.</param>
/// <param name="Shard">The shard.</param>
/// <param name="Entities">Entities in its memory.</param>
internal sealed record ShardReport(string Type, string Shard, int Entities);
