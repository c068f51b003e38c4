namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>How many idempotency records fit on a disk.</summary>
/// <remarks>
/// Removing a record is a write, and its space comes back only with a compaction. If the records filled the disk, they could never expire.
/// So they leave a working space that is as large as they are, up to a size that holds any one compaction.
/// </remarks>
internal static class KeyCapacity
{
    /// <summary>The disk space of a record with a short reply.</summary>
    public const long RecordBytes = 200;

    private const long MaxWorkingBytes = 2L << 30;

    /// <summary>The bytes that must stay free for this many records.</summary>
    public static long WorkingBytes(long records) => Math.Min(records * RecordBytes, MaxWorkingBytes);

    /// <summary>The number of records at which only their working space would be left.</summary>
    /// <param name="records">The records that are stored now.</param>
    /// <param name="spareBytes">The free space above the disk's reserve.</param>
    public static long Of(long records, long spareBytes)
    {
        var space = spareBytes + (records * RecordBytes);
        return Math.Max(space / 2, space - MaxWorkingBytes) / RecordBytes;
    }
}
