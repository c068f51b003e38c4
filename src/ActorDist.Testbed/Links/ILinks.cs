using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed.Links;

/// <summary>Whatever can break the links between the nodes of a cluster.</summary>
internal interface ILinks
{
    /// <summary>Breaks links, besides those that are broken.</summary>
    /// <exception cref="ClusterException">The fault could not be made, or only in part; <see cref="HealAsync"/> ends what was made.</exception>
    Task BreakAsync(LinkFault fault, CancellationToken cancellation);

    /// <summary>Counts what was lost until now, for who ends while links are broken takes its count with it.</summary>
    /// <returns>What was lost or delayed so far, in words; null if nothing was.</returns>
    Task<string?> LookAsync(CancellationToken cancellation);

    /// <summary>Makes every link whole.</summary>
    /// <returns>What was lost or delayed since links were broken, in words; null where nothing was.</returns>
    /// <exception cref="ClusterException">A fault could not be ended.</exception>
    Task<string?> HealAsync(CancellationToken cancellation);
}
