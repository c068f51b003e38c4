using System.Diagnostics;

namespace ActorDist.Core;

/// <summary>
/// Assertions that also run in release builds. A node that stops is replaced, but one that continues with a broken rule can corrupt data.
/// Assert only what this node's own code guarantees. Input from a client or a peer needs an ordinary error instead.
/// </summary>
internal static class Invariant
{
    /// <exception cref="UnreachableException">The rule does not hold.</exception>
    public static void Check(bool holds, string rule)
    {
        if (!holds)
            throw new UnreachableException($"Broken invariant: {rule}. This is a bug in ActorDist.");
    }
}
