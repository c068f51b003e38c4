using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// An immutable log of encoded entries that evicts the oldest when it is full. Most commands append to a log, so appending copies the bytes
/// without decoding them.
/// </summary>
internal sealed class BoundedLog
{
    private readonly ReadOnlyMemory<byte> _entries;

    private BoundedLog(int count, ReadOnlyMemory<byte> entries)
    {
        Count = count;
        _entries = entries;
    }

    public static BoundedLog Empty { get; } = new(0, default);

    public int Count { get; }

    /// <summary>Returns a copy with the entry appended.</summary>
    /// <param name="entry">The encoded entry.</param>
    /// <param name="limit">The maximum number of entries.</param>
    /// <param name="dropped">The evicted entry, or an empty span.</param>
    public BoundedLog Add(ReadOnlySpan<byte> entry, int limit, out ReadOnlySpan<byte> dropped)
    {
        var kept = _entries.Span;
        dropped = default;
        if (Count >= limit)
        {
            var reader = new SpanReader(kept);
            dropped = kept[reader.Bytes("entry", kept.Length)];
            kept = kept[reader.Position..];
        }

        var entries = new byte[kept.Length + SpanWriter.SizeOfBytes(entry.Length)];
        kept.CopyTo(entries);
        var writer = new SpanWriter(entries.AsSpan(kept.Length));
        writer.Bytes(entry);
        return new BoundedLog(Math.Min(Count + 1, limit), entries);
    }

    /// <summary>The entries, oldest first.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Entries()
    {
        var rest = _entries;
        while (!rest.IsEmpty)
        {
            var (entry, end) = First(rest.Span);
            yield return rest[entry];
            rest = rest[end..];
        }
    }

    /// <summary>Removes the newest entry, which has this length.</summary>
    public BoundedLog WithoutLast(int length) => new(Count - 1, _entries[..^SpanWriter.SizeOfBytes(length)]);

    public void WriteTo(ref SpanWriter writer)
    {
        writer.Unsigned((ulong)Count);
        writer.Bytes(_entries.Span);
    }

    public static BoundedLog ReadFrom(ref SpanReader reader, ReadOnlyMemory<byte> buffer, string field, int limit)
    {
        var count = reader.Count(field, limit);
        return new BoundedLog(count, buffer[reader.Bytes(field, buffer.Length)]);
    }

    private static (Range Entry, int End) First(ReadOnlySpan<byte> entries)
    {
        var reader = new SpanReader(entries);
        return (reader.Bytes("entry", entries.Length), reader.Position);
    }
}
