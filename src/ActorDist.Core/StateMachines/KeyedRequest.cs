using System.Buffers.Binary;
using System.Security.Cryptography;

namespace ActorDist.Core.StateMachines;

/// <summary>
/// The fingerprint of a request with an idempotency key, which detects reuse of the key for a different request. Such an operation has no
/// node session, so the fingerprint is stored in <see cref="Command.Settled"/>. Its top bit distinguishes it from a sequence number.
/// </summary>
internal static class KeyedRequest
{
    private const ulong Mark = 1UL << 63;

    /// <summary>
    /// Marks a fingerprint as short-lived, in its upper 40 bits. An ordinary hash matches by chance once in 500 billion times.
    /// </summary>
    private const ulong ShortLivedMark = 0xE5_1A7C_93D4_000000;

    private const int MaxEpoch = 0xFFFFFF;

    /// <summary>The fingerprint of a request whose key was generated for it alone and expires soon after the given epoch.</summary>
    public static ulong ShortLived(int epoch) => ShortLivedMark | (uint)Math.Clamp(epoch, 0, MaxEpoch);

    /// <summary>The epoch of a <see cref="ShortLived"/> request, or null for any other.</summary>
    public static int? EpochOf(ulong request) => (request & ~(ulong)MaxEpoch) == ShortLivedMark ? (int)(request & MaxEpoch) : null;

    /// <summary>Computes a request's fingerprint.</summary>
    public static ulong Of(ReadOnlySpan<byte> request)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(request, hash);
        return BinaryPrimitives.ReadUInt64LittleEndian(hash) | Mark;
    }

    /// <summary>Whether a value is a fingerprint and not a sequence number.</summary>
    public static bool Is(ulong settled) => settled >= Mark;

    /// <summary>Whether a submitted operation matches a stored one. Only two different fingerprints are a mismatch.</summary>
    public static bool IsSame(ulong remembered, ulong presented) => remembered == presented || !Is(remembered) || !Is(presented);
}
