using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Lab.Simulation.World;

namespace ActorDist.Lab.KillMatrix.Replicas;

/// <summary>Broken: scans return no records, so reconfiguration copies nothing.</summary>
internal sealed class UncopiedStore(SimulatedDisk disk) : BrokenStore(disk)
{
    public override IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit)
    {
        commit = 0;
        return [];
    }
}
