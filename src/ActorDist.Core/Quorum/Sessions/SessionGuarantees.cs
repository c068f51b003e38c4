namespace ActorDist.Core.Quorum;

/// <summary>
/// Per-key session guarantees on the eventually consistent store (Terry et al., "Session guarantees for weakly consistent replicated data",
/// PDIS 1994).
/// </summary>
[Flags]
public enum SessionGuarantees
{
    /// <summary>No guarantees.</summary>
    None = 0,

    /// <summary>A get returns the session's earlier acknowledged writes, or values that replaced them.</summary>
    ReadYourWrites = 1,

    /// <summary>A get never returns an older version than the session's earlier gets.</summary>
    MonotonicReads = 2,

    /// <summary>Read-your-writes and monotonic reads.</summary>
    All = ReadYourWrites | MonotonicReads,
}
