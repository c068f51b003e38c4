using Akka.DistributedData;

namespace ActorDist.Cluster.Storage;

/// <summary>The delta between two consecutive states.</summary>
/// <param name="From">The <see cref="IGrowingData.Number"/> of the earlier state.</param>
/// <param name="Delta">The data merged into it.</param>
internal sealed record Growth(long From, IReplicatedData Delta)
{
    private static long _last;

    /// <summary>Returns a process-wide unique number for a new state.</summary>
    public static long NextNumber() => Interlocked.Increment(ref _last);
}
