using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Saves the decisions in a group's ledger before the group is deleted.</summary>
internal interface ILedgerSettlement
{
    /// <summary>Records each decision of the group in its request's own register, and closes its entry.</summary>
    /// <exception cref="QuorumUnavailableException">Some decisions may not be recorded.</exception>
    Task SettleAsync(string group);
}
