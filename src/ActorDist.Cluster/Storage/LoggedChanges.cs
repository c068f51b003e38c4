using System.Buffers.Binary;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Finds the last change in a write-ahead log. A batch begins with the sequence number of its first change (8 bytes) and the number of
/// changes (4); it is one record, or several fragments whose first may be shorter than that.
/// </summary>
internal sealed class LoggedChanges
{
    private const int HeadSize = sizeof(ulong) + sizeof(uint);
    private const byte Whole = 1;
    private const byte First = 2;
    private const byte Final = 4;

    private readonly byte[] _head = new byte[HeadSize];
    private int _known;

    /// <summary>Sequence number of the last change in a whole batch; 0 for none.</summary>
    public ulong Last { get; private set; }

    /// <summary>Whether a record of a type is the beginning of a batch.</summary>
    public static bool Begins(byte type) => type is Whole or First;

    /// <summary>Takes the next record of a log.</summary>
    /// <param name="type">Its type.</param>
    /// <param name="payload">Its payload.</param>
    public void Take(byte type, ReadOnlySpan<byte> payload)
    {
        if (type is < Whole or > Final)
            return;
        if (Begins(type))
            _known = 0;
        var part = payload[..Math.Min(payload.Length, HeadSize - _known)];
        part.CopyTo(_head.AsSpan(_known));
        _known += part.Length;
        if (type is Whole or Final && _known == HeadSize)
            Last = Math.Max(Last, BinaryPrimitives.ReadUInt64LittleEndian(_head) + BinaryPrimitives.ReadUInt32LittleEndian(_head.AsSpan(sizeof(ulong))) - 1);
    }
}
