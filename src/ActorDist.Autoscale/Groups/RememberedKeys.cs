using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Legacy idempotency records in a group's or tenant's state. They are still replayed to retries, but new requests use
/// <see cref="Cluster.Registers.OperationOptions.IdempotencyKey"/>. The same list stores <see cref="GroupState.Ledger"/> and
/// <see cref="GroupState.ScheduleOf"/>. Immutable.
/// </summary>
public sealed class RememberedKeys
{
    /// <summary>Twice the guaranteed retention, to allow for clock skew.</summary>
    private const long LongestMs = 48 * 3600 * 1000;

    /// <summary>
    /// The ledger is appended to a sentinel record that never expires and matches no request. It takes all of that
    /// record's trailing bytes.
    /// </summary>
    private static readonly byte[] LedgerPrefix = Encode(new RememberedKey(Guid.AllBitsSet, 0, Guid.Empty, long.MaxValue, default, 0));

    private readonly BoundedLog _log;

    private RememberedKeys(BoundedLog log, long forgottenMs)
    {
        _log = log;
        ForgottenMs = forgottenMs;
    }

    /// <summary>No keys.</summary>
    public static RememberedKeys Empty { get; } = new(BoundedLog.Empty, 0);

    /// <summary>The time of the newest evicted record, or 0 if none was evicted.</summary>
    public long ForgottenMs { get; }

    /// <summary>The keys, oldest first.</summary>
    public IEnumerable<RememberedKey> Keys => _log.Entries().Select(entry => Decode(entry.Span));

    /// <summary>The group's encoded <see cref="RequestLedger"/>.</summary>
    internal ReadOnlyMemory<byte> Ledger { get; private init; }

    /// <summary>Returns the record for a key, or null if it is unknown or was evicted.</summary>
    public RememberedKey? Find(Guid key)
    {
        Span<byte> wanted = stackalloc byte[GroupWire.GuidBytes];
        key.TryWriteBytes(wanted, bigEndian: true, out _);
        foreach (var entry in _log.Entries())
        {
            if (entry.Span.StartsWith(wanted))
                return Decode(entry.Span);
        }

        return null;
    }

    /// <summary>Whether the key is old enough that its record may have been evicted.</summary>
    public bool MayHaveForgotten(in CommandStamp stamp) => stamp.KeyMadeMs > 0 && stamp.KeyMadeMs <= ForgottenMs;

    /// <summary>Returns a copy with the record added.</summary>
    public RememberedKeys Add(in RememberedKey key)
    {
        var log = _log.Add(Encode(key), GroupLimits.MaxKeys, out var dropped);
        return new RememberedKeys(log, dropped.IsEmpty ? ForgottenMs : Math.Max(ForgottenMs, Decode(dropped).AtMs)) { Ledger = Ledger };
    }

    /// <summary>Drops the records once all of them have expired. The ledger and the records that are still needed stay.</summary>
    internal RememberedKeys Since(long nowMs, Func<RememberedKey, bool>? isNeeded = null)
    {
        if (!_log.Entries().Any())
            return this;
        if (Keys.Any(key => key.AtMs >= nowMs - LongestMs))
            return this;
        if (isNeeded is null)
            return Empty.WithLedger(Ledger);
        if (Keys.All(isNeeded))
            return this;
        return Keys.Where(isNeeded).Aggregate(Empty.WithLedger(Ledger), (keys, entry) => keys.Add(entry));
    }

    /// <summary>Replaces all entries of a key.</summary>
    internal RememberedKeys Replace(Guid key, IEnumerable<RememberedKey> entries) => Keys.Where(entry => entry.Key != key).Concat(entries)
        .Aggregate(new RememberedKeys(BoundedLog.Empty, ForgottenMs) { Ledger = Ledger }, (keys, entry) => keys.Add(entry));

    internal RememberedKeys WithLedger(ReadOnlyMemory<byte> ledger) => new(_log, ForgottenMs) { Ledger = ledger };

    internal void WriteTo(ref SpanWriter writer)
    {
        writer.Unsigned((ulong)ForgottenMs);
        var log = Ledger.IsEmpty ? _log : _log.Add([.. LedgerPrefix, .. Ledger.Span], GroupLimits.MaxKeys, out _);
        log.WriteTo(ref writer);
    }

    internal static RememberedKeys ReadFrom(ref SpanReader reader, ReadOnlyMemory<byte> buffer)
    {
        var forgotten = reader.NonNegative("forgotten keys");
        var log = BoundedLog.ReadFrom(ref reader, buffer, "keys", GroupLimits.MaxKeys);
        var last = log.Entries().LastOrDefault();
        return last.Span.StartsWith(LedgerPrefix)
            ? new RememberedKeys(log.WithoutLast(last.Length), forgotten) { Ledger = last[LedgerPrefix.Length..] }
            : new RememberedKeys(log, forgotten);
    }

    /// <summary>The key comes first and has a fixed length, so that it is found without decoding.</summary>
    private static byte[] Encode(in RememberedKey key)
    {
        Span<byte> buffer = stackalloc byte[64];
        key.Key.TryWriteBytes(buffer, bigEndian: true, out _);
        key.RequestId.TryWriteBytes(buffer[GroupWire.GuidBytes..], bigEndian: true, out _);
        var writer = new SpanWriter(buffer[(2 * GroupWire.GuidBytes)..]);
        writer.Fixed64(key.BodyHash);
        writer.Unsigned((ulong)key.AtMs);
        writer.Byte((byte)key.Outcome);
        writer.Unsigned((ulong)key.Desired);
        return buffer[..(2 * GroupWire.GuidBytes + writer.Length)].ToArray();
    }

    private static RememberedKey Decode(ReadOnlySpan<byte> entry)
    {
        if (entry.Length < 2 * GroupWire.GuidBytes)
            throw new FormatException("key: truncated");
        var reader = new SpanReader(entry[(2 * GroupWire.GuidBytes)..]);
        var (body, at) = (reader.Fixed64("body hash"), reader.NonNegative("time"));
        return new RememberedKey(
            new Guid(entry[..GroupWire.GuidBytes], bigEndian: true),
            body,
            new Guid(entry[GroupWire.GuidBytes..(2 * GroupWire.GuidBytes)], bigEndian: true),
            at,
            reader.OneOf("outcome", GroupOutcome.Superseded),
            reader.Number("desired", int.MaxValue));
    }
}

/// <summary>An idempotency record.</summary>
/// <param name="Key">The hash of the idempotency key.</param>
/// <param name="BodyHash">The hash of the request body.</param>
/// <param name="RequestId">The first request that used the key.</param>
/// <param name="AtMs">The request's time in Unix milliseconds.</param>
/// <param name="Outcome">The request's outcome.</param>
/// <param name="Desired">The desired size after the request.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RememberedKey(Guid Key, ulong BodyHash, Guid RequestId, long AtMs, GroupOutcome Outcome, int Desired);
