using System.Buffers.Binary;
using System.Security.Cryptography;

namespace ActorDist.Core.StateMachines;

/// <summary>
/// What an operation that a client named asks for, as a number: a name presented again with another request is a mistake, not a retry. Such an
/// operation belongs to no session of a node, so the number stands where the others have the bound of theirs (<see cref="Command.Settled"/>),
/// with the highest bit set, which no bound ever reaches.
/// </summary>
public static class KeyedRequest
{
    private const ulong Mark = 1UL << 63;

    /// <summary>The upper 40 bits of every short-lived request. A hash has them once in 500 billion times.</summary>
    private const ulong ShortLivedMark = 0xE5_1A7C_93D4_000000;

    private const int MaxEpoch = 0xFFFFFF;

    /// <summary>The number of a request whose key was generated for it alone and expires soon after the given epoch.</summary>
    public static ulong ShortLived(int epoch) => ShortLivedMark | (uint)Math.Clamp(epoch, 0, MaxEpoch);

    /// <summary>The epoch of a <see cref="ShortLived"/> request, or null for any other.</summary>
    public static int? EpochOf(ulong request) => (request & ~(ulong)MaxEpoch) == ShortLivedMark ? (int)(request & MaxEpoch) : null;

    /// <summary>The number of a request.</summary>
    public static ulong Of(ReadOnlySpan<byte> request)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(request, hash);
        return BinaryPrimitives.ReadUInt64LittleEndian(hash) | Mark;
    }

    /// <summary>Whether it is the number of a request.</summary>
    public static bool Is(ulong settled) => settled >= Mark;

    /// <summary>Whether an operation that is remembered may be the one presented again.</summary>
    public static bool IsSame(ulong remembered, ulong presented) => remembered == presented || !Is(remembered) || !Is(presented);
}
