using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>
/// The binary form of <see cref="AddedField.AcknowledgedCalls"/>: a register's call history, then the call of each operation record.
/// </summary>
internal static class CallEncoding
{
    private const int MaxNumberBytes = 10;
    private const int MaxHeadBytes = 1 + 3 * MaxNumberBytes;
    private const int MaxReportBytes = sizeof(ulong) + 2 * MaxNumberBytes;
    private const int MaxCallBytes = sizeof(ulong) + MaxNumberBytes;

    public static ReadOnlyMemory<byte> Encode(CallHistory history, ReadOnlySpan<OperationRecord> records)
    {
        var buffer = new byte[MaxHeadBytes + history.Clients.Count * MaxReportBytes + records.Length * MaxCallBytes];
        var writer = new SpanWriter(buffer);
        writer.Byte(history.IsComplete ? (byte)1 : (byte)0);
        writer.Unsigned((ulong)history.Horizon);
        writer.Unsigned((ulong)history.ArchivedThrough);
        writer.Unsigned((ulong)history.Clients.Count);
        foreach (var report in history.Clients)
        {
            writer.Fixed64(report.Client);
            writer.Unsigned((ulong)report.At);
            writer.Unsigned((ulong)report.LowestOpen);
        }

        foreach (ref readonly var record in records)
        {
            writer.Unsigned((ulong)(record.Call?.Number ?? 0));
            if (record.Call is { } call)
                writer.Fixed64(call.Client);
        }

        return buffer.AsMemory(0, writer.Length);
    }

    /// <summary>Reads the history, and sets the calls of the records.</summary>
    /// <exception cref="FormatException">The field is malformed.</exception>
    public static CallHistory Decode(ReadOnlySpan<byte> encoded, Span<OperationRecord> records)
    {
        var reader = new SpanReader(encoded);
        var isComplete = reader.Byte("complete") != 0;
        var horizon = reader.NonNegative("horizon");
        var archivedThrough = reader.NonNegative("archived through");
        var count = reader.NonNegative("client count");
        if (count > reader.Remaining)
            throw new FormatException($"client count: {count}, but only {reader.Remaining} bytes follow");

        var clients = new ClientProgress[count];
        for (var i = 0; i < clients.Length; i++)
            clients[i] = new ClientProgress(reader.Fixed64("client"), reader.NonNegative("report time"), reader.NonNegative("lowest open"));
        foreach (ref var record in records)
        {
            var number = reader.NonNegative("call number");
            if (number > 0)
                record = record with { Call = new CallNumber(reader.Fixed64("client"), number) };
        }

        reader.End("acknowledged calls");
        return new CallHistory(isComplete, horizon, archivedThrough, clients);
    }
}
