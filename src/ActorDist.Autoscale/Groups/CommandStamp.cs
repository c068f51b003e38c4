using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace ActorDist.Autoscale.Groups;

/// <summary>The time and identity of a command. The caller supplies them, so that the state machine stays deterministic.</summary>
/// <param name="NowMs">The time in Unix milliseconds.</param>
/// <param name="RequestId">The request ID, from which the IDs of created items are derived (<see cref="DerivedId"/>).</param>
/// <param name="Key">The hash of the idempotency key, or the request ID if there is no key.</param>
/// <param name="BodyHash">The hash of the request body, to detect a key that is reused for a different request.</param>
/// <param name="KeyMadeMs">The key's timestamp if it is a version 7 UUID, otherwise 0.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CommandStamp(long NowMs, Guid RequestId, Guid Key, ulong BodyHash, long KeyMadeMs)
{
    private const int GuidBytes = 16;

    /// <summary>Creates a stamp for a request without an idempotency key. The request ID serves as the key.</summary>
    public static CommandStamp Of(long nowMs, Guid requestId) => new(nowMs, requestId, requestId, 0, 0);

    /// <summary>Creates a stamp for a request with an idempotency key. The time is in Unix milliseconds.</summary>
    public static CommandStamp Of(long nowMs, Guid requestId, string key, ReadOnlySpan<byte> body) => new(
        nowMs,
        requestId,
        new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(key)).AsSpan(0, GuidBytes), bigEndian: true),
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(body)),
        MadeMs(key));

    /// <summary>RFC 9562, section 5.7: the first 48 bits of a version 7 UUID are Unix time in milliseconds.</summary>
    private static long MadeMs(string key)
    {
        if (!Guid.TryParseExact(key, "D", out var id) || id.Version != 7)
            return 0;
        Span<byte> bytes = stackalloc byte[GuidBytes];
        id.TryWriteBytes(bytes, bigEndian: true, out _);
        return (long)(BinaryPrimitives.ReadUInt64BigEndian(bytes) >> 16);
    }
}
