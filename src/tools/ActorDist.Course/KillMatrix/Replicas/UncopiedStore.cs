using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.NodeVerification.Simulation.World;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>Broken: scans return no records, so reconfiguration copies nothing.</summary>
internal sealed class UncopiedStore(SimulatedDisk disk) : BrokenStore(disk)
{
    public override IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit)
    {
        commit = 0;
        return [];
    }
}
