namespace ActorDist.Core.Quorum;

/// <summary>What a bucket does with concurrent writes.</summary>
public enum BucketMode
{
    /// <summary>Keeps concurrent values as siblings, tagged with dots. A write replaces the values that its context covers.</summary>
    Siblings = 1,

    /// <summary>
    /// Keeps the value with the highest hybrid timestamp. Concurrency or clock skew silently loses acknowledged writes, which this mode
    /// exists to demonstrate.
    /// </summary>
    LastWriteWins = 2,

    /// <summary>
    /// Keeps concurrent values under one vector clock with server IDs, without dots. It cannot tell which write produced which value, so
    /// interleaved writers accumulate false siblings. For comparison only.
    /// </summary>
    PlainVectorClock = 3,
}
