using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Registers;

/// <summary>Forwards every operation to the real registers. Mutants override the one that they break.</summary>
internal abstract class ForwardingRegisters(IRegisters own) : IRegisters
{
    public virtual Task<RegisterResult> GetAsync(string name, ReadMode mode = ReadMode.Linearizable) => own.GetAsync(name, mode);

    public virtual Task<RegisterResult> PutAsync(string name, ReadOnlyMemory<byte> value, long? ifVersion = null, string? idempotencyKey = null) =>
        own.PutAsync(name, value, ifVersion, idempotencyKey);

    public virtual Task<RegisterResult> CompareAndSwapAsync(
        string name, ReadOnlyMemory<byte> expected, ReadOnlyMemory<byte> value, string? idempotencyKey = null) =>
        own.CompareAndSwapAsync(name, expected, value, idempotencyKey);

    public Task<RegisterResult> IncrementAsync(string name, long delta = 1, string? idempotencyKey = null) =>
        own.IncrementAsync(name, delta, idempotencyKey);

    public virtual Task<RegisterResult> AppendAsync(string name, ReadOnlyMemory<byte> value, string? idempotencyKey = null) =>
        own.AppendAsync(name, value, idempotencyKey);

    public Task<RegisterResult> DeleteAsync(string name, long? ifVersion = null, string? idempotencyKey = null) =>
        own.DeleteAsync(name, ifVersion, idempotencyKey);
}
