using System.Buffers.Binary;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>
/// Kind <c>key-horizon</c>: the highest <see cref="CallHistory.Newest"/> of any collected tombstone. A register that is created again
/// inherits it. The content and every reply are that number.
/// </summary>
internal sealed class KeyHorizonStateMachine : IStateMachine
{
    public const string KindName = "key-horizon";

    private const byte Format = 1;
    private const int EncodedBytes = 1 + sizeof(long);

    public static RegisterKey Key { get; } = new(KindName, "collected");

    public string Kind => KindName;

    public static byte[] Get() => Raise(0);

    /// <summary>Sets the horizon, unless it is higher already.</summary>
    public static byte[] Raise(long horizon)
    {
        var encoded = new byte[EncodedBytes];
        encoded[0] = Format;
        BinaryPrimitives.WriteInt64LittleEndian(encoded.AsSpan(1), horizon);
        return encoded;
    }

    /// <exception cref="FormatException">The bytes are not a horizon of a known format.</exception>
    public static long Decode(ReadOnlySpan<byte> encoded)
    {
        if (encoded.Length != EncodedBytes || encoded[0] != Format)
            throw new FormatException($"a key horizon has format {Format} and {EncodedBytes} bytes");
        return BinaryPrimitives.ReadInt64LittleEndian(encoded[1..]);
    }

    public static long HorizonIn(RegisterState state) => state.Exists ? Decode(state.Content.Span) : 0;

    public bool IsRead(ReadOnlySpan<byte> body) => Decode(body) == 0;

    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var stored = current.Exists ? current.Content : Get();
        if (Decode(body.Span) <= Decode(stored.Span))
            return Transition.Unchanged(stored);
        return Transition.Changed(body, body);
    }
}
