namespace ActorDist.Core.Recipes.Fencing;

/// <summary>
/// The fencing check for a resource protected by a lock (M. Kleppmann, "How to do distributed locking", 2016). It rejects tokens below the
/// highest one seen. Store that token as durably as the resource, and make the check and the write atomic. A client-side check is unsafe,
/// because the client can pause after it.
/// </summary>
/// <param name="highest">The highest token seen so far; 0 for none.</param>
public sealed class Fence(long highest = 0)
{
    /// <summary>The highest token seen.</summary>
    public long Highest { get; private set; } = highest;

    /// <summary>Whether an operation with this token may take effect now; one that may raises <see cref="Highest"/>.</summary>
    public bool Admit(long token)
    {
        if (token <= 0 || token < Highest)
            return false;
        Highest = token;
        return true;
    }
}
