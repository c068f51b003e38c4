using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>
/// Injects and removes faults across the cluster, from any node. Requests use HTTP, which link faults do not affect, so they also reach
/// partitioned nodes.
/// </summary>
public interface IFaults
{
    /// <summary>Injects a network fault. Other links are unchanged.</summary>
    /// <returns>The outcome for each node and link.</returns>
    /// <exception cref="FaultRefusedException">The fault is invalid, or faults are not enabled. Nothing was changed.</exception>
    Task<FaultReport> MakeAsync(FaultShape shape, CancellationToken cancellation);

    /// <summary>Removes all link faults. Clock skews remain.</summary>
    /// <exception cref="FaultRefusedException">Faults are not enabled.</exception>
    Task<FaultReport> HealAsync(CancellationToken cancellation);

    /// <summary>Makes a node's clock jump to a new skew.</summary>
    /// <param name="node">The node's name.</param>
    /// <param name="skew">The offset from machine time. Zero removes the skew.</param>
    /// <param name="cancellation">Cancels the wait, but not the request.</param>
    /// <exception cref="FaultRefusedException">The node is unknown, the skew is out of range, or faults are not enabled.</exception>
    Task<FaultReport> SkewAsync(string node, TimeSpan skew, CancellationToken cancellation);

    /// <summary>Kills or pauses a node's process. Cancellation ends the wait, but not the request.</summary>
    /// <returns>Success means that the node accepted the request. It takes effect shortly afterwards.</returns>
    /// <exception cref="FaultRefusedException">The node is unknown, or faults are not enabled.</exception>
    Task<FaultReport> BreakAsync(string node, ProcessFault fault, CancellationToken cancellation);

    /// <summary>Returns every node's active faults and traffic counters.</summary>
    /// <exception cref="FaultRefusedException">Faults are not enabled.</exception>
    Task<FaultStatus> StatusAsync(CancellationToken cancellation);
}
