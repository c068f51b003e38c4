using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: compare-and-swap writes without comparing.</summary>
internal sealed class BlindSwap(IRegisters own) : ForwardingRegisters(own)
{
    public override Task<RegisterResult> CompareAndSwapAsync(
        string name, ReadOnlyMemory<byte> expected, ReadOnlyMemory<byte> value, string? idempotencyKey = null) =>
        PutAsync(name, value, ifVersion: null, idempotencyKey);
}
