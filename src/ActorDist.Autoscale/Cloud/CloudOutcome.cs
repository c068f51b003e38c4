namespace ActorDist.Autoscale.Cloud;

/// <summary>The outcome of a cloud call.</summary>
public enum CloudOutcome
{
    /// <summary>The call succeeded, in this attempt or an earlier one.</summary>
    Done,

    /// <summary>
    /// The call was rejected and a retry will not help, for example because of an invalid launch configuration or a quota.
    /// </summary>
    Refused,

    /// <summary>The call was rejected because the group has a new owner with a higher epoch.</summary>
    Stale,

    /// <summary>The call had no effect. A retry may succeed.</summary>
    Busy,

    /// <summary>The response was missing or inconclusive. The call may have taken effect, or may still do so.</summary>
    Unknown,
}
