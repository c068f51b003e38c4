using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Broadcast;

/// <summary>
/// Injects faults above the deduplication layer by dropping or duplicating every nth remote operation. The broadcast cannot mask these
/// faults, which shows why operation-based CRDTs need exactly-once delivery (Shapiro et al. 2011, section 2.3).
/// </summary>
/// <param name="type">The wrapped CRDT.</param>
/// <param name="self">The local replica. Its operations do not cross the network and are unaffected.</param>
/// <param name="times">How often an affected operation is delivered: 0 or 2.</param>
/// <param name="every">One in this many remote operations is affected.</param>
internal sealed class FaultyDelivery(IDelivery type, ReplicaId self, int times, int every) : IDelivery
{
    private int _seen;

    /// <summary>Number of operations dropped or duplicated.</summary>
    public int Suffered { get; private set; }

    /// <inheritdoc/>
    public void Check(ReadOnlySpan<byte> payload) => type.Check(payload);

    /// <inheritdoc/>
    public void Deliver(Dot dot, ReadOnlySpan<byte> payload)
    {
        var suffers = dot.Origin.Replica != self && ++_seen % every == 0;
        Suffered += suffers ? 1 : 0;
        for (var i = 0; i < (suffers ? times : 1); i++)
            type.Deliver(dot, payload);
    }

    /// <inheritdoc/>
    public byte[] Encode() => type.Encode();

    /// <inheritdoc/>
    public void Install(ReadOnlySpan<byte> state) => type.Install(state);
}
