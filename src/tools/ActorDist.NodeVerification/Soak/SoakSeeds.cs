namespace ActorDist.NodeVerification.Soak;

/// <summary>
/// Derives each round's seed from the previous one, so that a soak can start at any round. The lowest bit selects the downing mode. It
/// changes rarely, because a change restarts every node.
/// </summary>
internal static class SoakSeeds
{
    private const int RoundsOfAMode = 6;

    /// <summary>The seed of the next round.</summary>
    public static int Next(int seed)
    {
        var random = new Random(seed);
        var next = random.Next(int.MaxValue - 1) & ~1;
        return next | (random.Next(RoundsOfAMode) == 0 ? 1 - (seed & 1) : seed & 1);
    }

    /// <summary>Whether the round disables downing, so that both sides of a partition keep running.</summary>
    public static bool NobodyLeaves(int seed) => (seed & 1) == 1;
}
