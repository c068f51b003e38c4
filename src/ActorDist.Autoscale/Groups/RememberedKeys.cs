using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Idempotency keys and their answers in a group or a tenant of before registers remembered such requests themselves
/// (<see cref="Cluster.Registers.OperationOptions.IdempotencyKey"/>): whoever comes again with one gets the same. Immutable.
/// </summary>
public sealed class RememberedKeys
{
    /// <summary>Twice what is promised, for clocks that differ.</summary>
    private const long LongestMs = 48 * 3600 * 1000;

    /// <summary>
    /// The ledger is stored behind a key that never expires and that no request has. Older nodes ignore the bytes behind a key and
    /// copy them with every change, so the ledger survives a rollback.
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

    /// <summary>Keys that came at this time or before may have been forgotten; 0 when none was.</summary>
    public long ForgottenMs { get; }

    /// <summary>The keys, oldest first.</summary>
    public IEnumerable<RememberedKey> Keys => _log.Entries().Select(entry => Decode(entry.Span));

    /// <summary>The group's encoded <see cref="RequestLedger"/>.</summary>
    internal ReadOnlyMemory<byte> Ledger { get; private init; }

    /// <summary>Looks for a key.</summary>
    /// <returns>What it was answered; null where it was not seen, or was forgotten.</returns>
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

    /// <summary>Whether a key that was not found may have been forgotten.</summary>
    public bool MayHaveForgotten(in CommandStamp stamp) => stamp.KeyMadeMs > 0 && stamp.KeyMadeMs <= ForgottenMs;

    /// <summary>Remembers a key.</summary>
    public RememberedKeys Add(in RememberedKey key)
    {
        var log = _log.Add(Encode(key), GroupLimits.MaxKeys, out var dropped);
        return new RememberedKeys(log, dropped.IsEmpty ? ForgottenMs : Math.Max(ForgottenMs, Decode(dropped).AtMs)) { Ledger = Ledger };
    }

    /// <summary>Without those that came so long before a time, Unix time in milliseconds, that nobody asks for them any more.</summary>
    internal RememberedKeys Since(long nowMs) =>
        _log.Entries().Any() && Keys.All(key => key.AtMs < nowMs - LongestMs) ? Empty.WithLedger(Ledger) : this;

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

/// <summary>What a request with an idempotency key was answered.</summary>
/// <param name="Key">The key's ID.</param>
/// <param name="BodyHash">Of what it asked for.</param>
/// <param name="RequestId">The request that came first with the key.</param>
/// <param name="AtMs">When it came, Unix time in milliseconds.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Desired">Servers desired right after it.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RememberedKey(Guid Key, ulong BodyHash, Guid RequestId, long AtMs, GroupOutcome Outcome, int Desired);
