using ActorDist.NodeVerification.Simulation.World;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>Broken: everything counts as durable the moment it is saved.</summary>
internal sealed class UnsyncedStore(SimulatedDisk disk) : BrokenStore(disk)
{
    public override long DurableCommit => long.MaxValue;
}
