using ActorDist.Autoscale.Requests.Records;

namespace ActorDist.Autoscale.Requests.Expiry;

/// <summary>
/// Decides when a request expires. The wall clock can step, so a request must also have lived for enough periods of the idempotency
/// ledger, which nodes count with monotonic timers. The sweep stamps each record with the period in which it first saw it.
/// </summary>
/// <param name="Retention">How long a request is kept.</param>
/// <param name="PeriodLength">The minimum length of a period.</param>
/// <param name="Period">The current period, read after the record.</param>
/// <param name="NowMs">The wall clock.</param>
internal sealed record RequestAge(TimeSpan Retention, TimeSpan PeriodLength, long Period, long NowMs)
{
    public bool IsExpired(RequestRecord record) =>
        IsOldByWallClock(record) && StampOf(record) is { } seen && (Period - seen - 1) * PeriodLength >= Retention;

    /// <summary>
    /// Returns the record stamped with the current period, or null if no stamp is needed now. Format 1 has no spare field, so the stamp
    /// overwrites the timestamp, but only once the record has expired by the wall clock.
    /// </summary>
    public byte[]? Stamp(RequestRecord record)
    {
        if (StampOf(record) is not null)
            return null;
        if (record.Claim is { } claim)
            return (claim with { SeenInPeriod = Period }).Encode();
        if (!IsOldByWallClock(record))
            return null;
        if (record.Marker is { } marker)
            return (marker with { AtMs = Period }).Encode();
        return (record.Target! with { AtMs = Period }).Encode();
    }

    private static long TimeOf(RequestRecord record) => record.Marker?.AtMs ?? record.Target!.AtMs;

    private bool IsOldByWallClock(RequestRecord record) => NowMs - TimeOf(record) >= Retention.TotalMilliseconds;

    /// <summary>
    /// Reads the stamp. A value above the current period is ignored: it is a wall-clock time, or comes from another cluster's backup.
    /// </summary>
    private long? StampOf(RequestRecord record)
    {
        var seen = record.Claim is { } claim ? claim.SeenInPeriod : TimeOf(record);
        return seen <= Period ? seen : null;
    }
}
