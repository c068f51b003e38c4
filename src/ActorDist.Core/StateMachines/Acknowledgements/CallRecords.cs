namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>Limits the records of acknowledged keys in one register, and chooses those to archive.</summary>
internal static class CallRecords
{
    /// <summary>A register admits no further call once its records have this size: about 500 puts.</summary>
    public const int MaxBytes = 32 * 1024;

    /// <summary>An upper bound on a record's size without its reply.</summary>
    private const int HeadBytes = 64;

    /// <summary>Fewer overdue records are not worth the extra write that removes them.</summary>
    private const int ManyOverdue = 12;

    public static bool IsFull(ReadOnlySpan<OperationRecord> records) => BytesOf(records) >= MaxBytes;

    /// <summary>
    /// Returns the records that their clients have not acknowledged in time, or the older half if space is running out. Recent records
    /// stay, because archiving one makes every call with a lower number look for its own.
    /// </summary>
    /// <param name="records">All records of a register.</param>
    /// <param name="now">The key clock.</param>
    public static OperationRecord[] ToArchive(ReadOnlySpan<OperationRecord> records, long now)
    {
        var calls = 0;
        var overdue = 0;
        foreach (ref readonly var record in records)
        {
            if (record.Call is not { } call)
                continue;
            calls++;
            if (call.Number < now - CallHistory.Lag)
                overdue++;
        }

        var isCrowded = BytesOf(records) >= MaxBytes / 2;
        if (!isCrowded && overdue < ManyOverdue)
            return [];

        var count = isCrowded ? Math.Max(overdue, calls / 2) : overdue;
        var oldestFirst = records.ToArray().Where(record => record.Call is not null).OrderBy(record => record.Call!.Value.Number);
        return [.. oldestFirst.Take(count)];
    }

    private static int BytesOf(ReadOnlySpan<OperationRecord> records)
    {
        var bytes = 0;
        foreach (ref readonly var record in records)
        {
            if (record.Call is not null)
                bytes += HeadBytes + record.Reply.Length;
        }

        return bytes;
    }
}
