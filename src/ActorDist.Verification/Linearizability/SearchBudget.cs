namespace ActorDist.Verification.Linearizability;

/// <summary>
/// The limits at which a search returns unknown. They are needed because checking linearizability is NP-complete (Gibbons and Korach,
/// 1997).
/// </summary>
/// <param name="Time">Maximum wall-clock time of one check, over all keys.</param>
/// <param name="Steps">Maximum model steps per key. Unlike the time limit, it gives a deterministic verdict.</param>
/// <param name="MemoryBytes">Maximum bytes of memoized configurations, over all keys searched concurrently.</param>
public sealed record SearchBudget(TimeSpan Time, long Steps, long MemoryBytes)
{
    /// <summary>One minute, no bound on steps, 512 MiB.</summary>
    public static SearchBudget Default { get; } = new(TimeSpan.FromMinutes(1), long.MaxValue, 512L << 20);

    /// <summary>
    /// Reports the progress of a linearizability search, as the number of completed operations processed since the previous report. Keys
    /// are searched in parallel, so the callback must be thread-safe.
    /// </summary>
    public Action<int>? Progress { get; init; }
}
