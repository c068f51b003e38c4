using System.Buffers.Binary;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Registers;

/// <summary>
/// Broken: puts are ordered by wall clock instead of by acknowledgement. The timestamp is stored as a prefix of the value.
/// </summary>
internal sealed class WallClockOrder(IRegisters own, NodeClock clock) : ForwardingRegisters(own)
{
    public override async Task<RegisterResult> GetAsync(string name, ReadMode mode = ReadMode.Linearizable)
    {
        var result = await base.GetAsync(name, mode);
        return result.IsOk ? result with { Value = result.Value[sizeof(long)..] } : result;
    }

    public override async Task<RegisterResult> PutAsync(
        string name, ReadOnlyMemory<byte> value, long? ifVersion = null, string? idempotencyKey = null)
    {
        var now = clock.GetUtcNow().UtcTicks;
        var standing = await base.GetAsync(name);
        if (standing.IsOk && BinaryPrimitives.ReadInt64LittleEndian(standing.Value.Span) > now)
            return standing with { Value = default };
        var stamped = new byte[sizeof(long) + value.Length];
        BinaryPrimitives.WriteInt64LittleEndian(stamped, now);
        value.CopyTo(stamped.AsMemory(sizeof(long)));
        return await base.PutAsync(name, stamped, ifVersion, idempotencyKey);
    }
}
