using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum.Objects;

/// <summary>
/// Size warnings and limits for an object. They apply only to new client writes. Data acknowledged by another replica is always accepted.
/// </summary>
internal static class ObjectLimits
{
    /// <summary>
    /// The limit on an object's clock entries. It leaves a margin below the encoding's limit, for merging concurrent writes.
    /// </summary>
    private const int MaxClockEntries = VectorClockEncoding.MaxEntries * 3 / 4;

    /// <summary>
    /// Hard limits that override the bucket's settings, so that the merge of 16 replicas' copies can still be sent and decoded.
    /// </summary>
    private const int MaxBytes = 32 * 1024 * 1024, MaxSiblings = VersionedObjectEncoding.MaxValues / 16;

    /// <summary>Why a write is rejected, or null. A write that does not grow the object is never rejected.</summary>
    public static string? Refusal(QuorumKey key, VersionedObject? before, VersionedObject after, BucketOptions bucket)
    {
        var (siblings, bytes) = Of(bucket);
        if (after.SiblingCount > siblings && after.SiblingCount > (before?.SiblingCount ?? 0))
            return $"{key} would have {after.SiblingCount} siblings, the limit is {siblings}: get it, and put with its context";
        if (after.ValueBytes > bytes && after.ValueBytes > (before?.ValueBytes ?? 0))
            return $"{key} would be {after.ValueBytes} bytes with its siblings, the limit is {bytes}";
        if (after.Context.Clock.Count > Math.Max(MaxClockEntries, before?.Context.Clock.Count ?? 0))
            return $"{key} would have {after.Context.Clock.Count} clock entries, the limit is {MaxClockEntries}: use another key";
        return null;
    }

    /// <summary>A warning if the object is close to a limit, or null.</summary>
    public static string? Warning(QuorumKey key, VersionedObject after, BucketOptions bucket)
    {
        var (siblings, bytes) = Of(bucket);
        if (after.SiblingCount > bucket.SiblingWarning)
            return $"{key} has {after.SiblingCount} siblings; writes are refused beyond {siblings}";
        if (after.ValueBytes > bucket.ObjectWarning)
            return $"{key} is {after.ValueBytes} bytes with its siblings; writes are refused beyond {bytes}";
        return null;
    }

    private static (int Siblings, int Bytes) Of(BucketOptions bucket) =>
        (Math.Min(bucket.SiblingLimit, MaxSiblings), Math.Min(bucket.ObjectLimit, MaxBytes));
}
