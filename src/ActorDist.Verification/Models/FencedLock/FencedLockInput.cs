using System.Runtime.InteropServices;

namespace ActorDist.Verification.Models.FencedLock;

/// <summary>A request to a fenced lock. Build it with the static methods.</summary>
/// <param name="Function">The request.</param>
/// <param name="Token">The token to release, or 0 for an acquire.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct FencedLockInput(FencedLockFunction Function, long Token)
{
    /// <summary>Takes the lock; the reply is a fencing token.</summary>
    public static FencedLockInput Acquire() => new(FencedLockFunction.Acquire, 0);

    /// <summary>Gives back the lock that was taken under a token.</summary>
    public static FencedLockInput Release(long token) => new(FencedLockFunction.Release, token);
}

/// <summary>The operations of a fenced lock.</summary>
internal enum FencedLockFunction
{
    /// <summary>Acquires the lock.</summary>
    Acquire,

    /// <summary>Releases the lock.</summary>
    Release,
}
