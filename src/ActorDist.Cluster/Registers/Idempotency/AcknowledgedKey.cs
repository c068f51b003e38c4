using System.Globalization;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Parses keys of the form <c>actordist-auto.EPOCH.ack.CLIENT.NUMBER.OPEN</c>. Each is also a short-lived <see cref="GeneratedKey"/>, and
/// features that store their records outside a register treat it as one.
/// </summary>
internal static class AcknowledgedKey
{
    public const string Form = "actordist-auto.EPOCH.ack.CLIENT.NUMBER.OPEN";

    private const string Marker = "ack";
    private const int Parts = 6;

    /// <summary>Whether the key is meant to have this form, even if it is malformed.</summary>
    public static bool IsMarked(string key)
    {
        Span<Range> parts = stackalloc Range[4];
        return GeneratedKey.Is(key) && key.AsSpan().Split(parts, '.') == parts.Length && key.AsSpan()[parts[2]] is Marker;
    }

    /// <summary>Returns the call with the report that its key carries, or null for any other key, including that of a later step.</summary>
    public static CallAttempt? Parse(string key)
    {
        var text = key.AsSpan();
        Span<Range> parts = stackalloc Range[Parts];
        if (!GeneratedKey.Is(key) || text.Split(parts, '.') != Parts || text[parts[2]] is not Marker)
            return null;
        if (!int.TryParse(text[parts[1]], NumberStyles.None, CultureInfo.InvariantCulture, out _))
            return null;
        if (!ulong.TryParse(text[parts[3]], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var client))
            return null;
        if (ParseProgress(client, text[parts[4].Start..]) is not { } progress)
            return null;
        return new CallAttempt(progress.At, progress);
    }

    /// <summary>Parses <c>TIME.OPEN</c>, or returns null.</summary>
    public static ClientProgress? ParseProgress(ulong client, ReadOnlySpan<char> text)
    {
        var dot = text.IndexOf('.');
        if (dot < 0 || !TryParseNumber(text[..dot], out var at) || !TryParseNumber(text[(dot + 1)..], out var lowestOpen))
            return null;
        return at > 0 && lowestOpen <= at ? new ClientProgress(client, at, lowestOpen) : null;
    }

    /// <summary>The parser of .NET ignores trailing NUL characters, which other keys may contain.</summary>
    private static bool TryParseNumber(ReadOnlySpan<char> text, out long number) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number) && !text.Contains('\0');
}
