using ActorDist.Core.Clocks;

namespace ActorDist.Core.Broadcast;

/// <summary>An operation-based CRDT that receives broadcast operations. Not thread-safe.</summary>
internal interface IDelivery
{
    /// <summary>Validates a payload without applying it.</summary>
    /// <exception cref="FormatException">The payload is malformed.</exception>
    void Check(ReadOnlySpan<byte> payload);

    /// <summary>Applies an operation. Called exactly once per operation, in causal order.</summary>
    /// <exception cref="FormatException">The operation is invalid for its causal context. The state is unchanged.</exception>
    void Deliver(Dot dot, ReadOnlySpan<byte> payload);

    /// <summary>Encodes the full state. Equal states give equal bytes.</summary>
    byte[] Encode();

    /// <summary>Replaces the state with an encoded one.</summary>
    /// <exception cref="FormatException">It is malformed; nothing changed.</exception>
    void Install(ReadOnlySpan<byte> state);
}
