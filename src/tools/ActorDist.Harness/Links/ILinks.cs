using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Links;

/// <summary>Injects faults into the links between a cluster's nodes.</summary>
internal interface ILinks
{
    /// <summary>Adds a link fault to those already active.</summary>
    /// <exception cref="ClusterException">The fault was not fully applied. <see cref="HealAsync"/> removes any part that was.</exception>
    Task BreakAsync(LinkFault fault, CancellationToken cancellation);

    /// <summary>Collects the loss counters. Call it during a fault, because a node that exits loses its counters.</summary>
    /// <returns>A description of the dropped and delayed traffic, or null if there was none.</returns>
    Task<string?> LookAsync(CancellationToken cancellation);

    /// <summary>Heals all links.</summary>
    /// <returns>A description of the traffic dropped or delayed by the faults, or null if there was none.</returns>
    /// <exception cref="ClusterException">A fault could not be removed.</exception>
    Task<string?> HealAsync(CancellationToken cancellation);
}
