using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Cluster.Membership;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>
/// Controls faults on other nodes, over a channel that link faults do not affect. A call throws <see cref="FaultRefusedException"/> if the
/// node rejects it, and <see cref="HttpRequestException"/> if the request or its reply is lost.
/// </summary>
internal interface IFaultPeers
{
    /// <summary>Applies link rules on a node.</summary>
    Task ApplyAsync(NodeDescription node, IReadOnlyList<LinkFault> faults, CancellationToken cancellation);

    /// <summary>Removes all faults from a node's links.</summary>
    Task HealAsync(NodeDescription node, CancellationToken cancellation);

    /// <summary>Sets a node's clock skew.</summary>
    Task SkewAsync(NodeDescription node, TimeSpan skew, CancellationToken cancellation);

    /// <summary>Kills or pauses a node's process.</summary>
    Task BreakAsync(NodeDescription node, ProcessFault fault, CancellationToken cancellation);

    /// <summary>Returns a node's active faults and traffic counters.</summary>
    Task<NodeFaultStatus> StatusAsync(NodeDescription node, CancellationToken cancellation);
}
