using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: a read that should ask a quorum is answered by the node's own replica.</summary>
internal sealed class OwnReplicaRead(IRegisters own) : ForwardingRegisters(own)
{
    public override Task<RegisterResult> GetAsync(string name, ReadMode mode = ReadMode.Linearizable) => base.GetAsync(name, ReadMode.Stale);
}
