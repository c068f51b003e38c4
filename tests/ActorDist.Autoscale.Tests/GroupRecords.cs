using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Tests;

/// <summary>Builds the register operations of a group's owner, as a node does.</summary>
internal static class GroupRecords
{
    public static RegisterGroupRecords On(IConsensus consensus, TimeProvider time) => new(consensus, new LedgerSettlement(consensus), time);
}
