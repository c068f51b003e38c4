using System.Buffers.Binary;
using System.Security.Cryptography;

namespace ActorDist.Autoscale.Groups;

/// <summary>Derives the IDs of created items from the request ID. A replay can then return the same IDs without storing them.</summary>
internal static class DerivedId
{
    private const int GuidBytes = 16;

    /// <summary>Returns the ID of the item at a zero-based position among those that a request created.</summary>
    public static Guid Of(Guid requestId, int ordinal)
    {
        Span<byte> named = stackalloc byte[GuidBytes + sizeof(int)];
        requestId.TryWriteBytes(named, bigEndian: true, out _);
        BinaryPrimitives.WriteInt32BigEndian(named[GuidBytes..], ordinal);
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(named, hash);
        // RFC 9562, section 5.8: version 8 is for custom UUIDs.
        hash[6] = (byte)(0x80 | hash[6] & 0x0F);
        hash[8] = (byte)(0x80 | hash[8] & 0x3F);
        return new Guid(hash[..GuidBytes], bigEndian: true);
    }
}
