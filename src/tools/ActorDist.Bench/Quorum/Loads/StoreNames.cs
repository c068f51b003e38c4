namespace ActorDist.Bench.Quorum.Loads;

/// <summary>The stores that are measured, as tables name them.</summary>
internal static class StoreNames
{
    /// <summary>A bucket in which the last write wins, which is what DistributedData's register does.</summary>
    public const string LastWriteWins = "quorum store, last write wins";

    /// <summary>A bucket that keeps siblings. Each put sends the context that the previous one returned.</summary>
    public const string Siblings = "quorum store, siblings, with context";

    /// <summary>The baseline.</summary>
    public const string DistributedData = "Akka.DistributedData, LWWRegister";

    /// <summary>Follows the name of a store in the build of <c>--beside</c>.</summary>
    public const string OtherBuild = " (other build)";
}
