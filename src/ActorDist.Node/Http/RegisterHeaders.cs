using System.Globalization;
using System.Text;
using System.Text.Unicode;
using ActorDist.Management.Commands;
using Microsoft.Extensions.Primitives;

namespace ActorDist.Node.Http;

/// <summary>A register's version as an entity tag, and the headers that make an operation conditional or safe to repeat.</summary>
internal static class RegisterHeaders
{
    /// <summary>Longest Idempotency-Key, in characters.</summary>
    public const int MaxIdempotencyKey = 256;

    /// <summary>The message of the 422 error for a key that was used with a different request.</summary>
    public const string KeyReused =
        "The Idempotency-Key was used for another request, so nothing was done. Use a new key for each distinct request.";

    public const string IdempotencyKeyName = "Idempotency-Key";

    /// <summary>Formats a version as an ETag, such as <c>"5"</c>.</summary>
    public static string Tag(long version) => string.Create(CultureInfo.InvariantCulture, $"\"{version}\"");

    /// <summary>Returns the expected version: that of If-Match, 0 for If-None-Match: *, or null without either.</summary>
    /// <exception cref="RefusedRequestException">The headers are invalid.</exception>
    public static long? Condition(HttpRequest request)
    {
        var match = request.Headers.IfMatch;
        var noneMatch = request.Headers.IfNoneMatch;
        if (noneMatch.Count == 0)
        {
            return match.Count == 0 ? null : Version(match);
        }

        if (match.Count > 0)
        {
            throw RefusedRequestException.BadRequest("Send either If-Match or If-None-Match, not both.");
        }

        return noneMatch is ["*"]
            ? 0
            : throw RefusedRequestException.BadRequest($"If-None-Match must be * (only if the register is absent); it is '{noneMatch}'.");
    }

    /// <summary>Returns the version in If-Match, or null.</summary>
    /// <exception cref="RefusedRequestException">If-Match is invalid, or If-None-Match is present.</exception>
    public static long? IfMatch(HttpRequest request) => Condition(request) is not 0
        ? Condition(request)
        : throw RefusedRequestException.BadRequest("If-None-Match: * cannot be used with DELETE.");

    /// <summary>Rejects conditional headers on an operation that does not support them, instead of running it unconditionally.</summary>
    public static void RefuseConditions(HttpRequest request, string operation)
    {
        if (request.Headers.IfMatch.Count + request.Headers.IfNoneMatch.Count > 0)
        {
            throw RefusedRequestException.BadRequest(
                $"{operation} accepts neither If-Match nor If-None-Match. PUT accepts either, and DELETE accepts If-Match.");
        }
    }

    /// <summary>Returns the Idempotency-Key header, or null. It keeps its quotes, because a record may be stored with them.</summary>
    /// <exception cref="RefusedRequestException">The header is empty, too long, repeated or a placeholder.</exception>
    public static string? IdempotencyKey(HttpRequest request)
    {
        if (!request.Headers.TryGetValue(IdempotencyKeyName, out var values))
            return null;
        if (values is not [{ } sent])
            throw RefusedRequestException.BadRequest($"{IdempotencyKeyName} was sent {values.Count} times; send one.");

        var key = AsText(sent);
        var unquoted = SentKey.Unquoted(key);
        if (unquoted.Length is < 1 or > MaxIdempotencyKey)
        {
            throw RefusedRequestException.BadRequest(
                $"{IdempotencyKeyName} must have 1 to {MaxIdempotencyKey} characters; it has {unquoted.Length}.");
        }

        if (SentKey.PlaceholderError(IdempotencyKeyName, key) is { } error)
            throw RefusedRequestException.BadRequest(error);

        // No record has a key above the limit.
        return key.Length > MaxIdempotencyKey ? unquoted : key;
    }

    /// <summary>Marks the response if it repeats the result of an earlier request with the same key or ID.</summary>
    public static void MarkReplay(HttpResponse response, bool isReplay)
    {
        if (isReplay)
            response.Headers["Idempotent-Replayed"] = "true";
    }

    /// <summary>
    /// Selects a header's encoding, or null for UTF-8. Idempotency keys are read as raw bytes, because curl sends UTF-8 while Python and
    /// browsers send Latin-1.
    /// </summary>
    public static Encoding? EncodingOf(string header) => string.Equals(header, IdempotencyKeyName, StringComparison.OrdinalIgnoreCase) ? Encoding.Latin1 : null;

    private static string AsText(string sent) =>
        !Ascii.IsValid(sent) && !sent.AsSpan().ContainsAnyExceptInRange('\0', '\u00ff') && Encoding.Latin1.GetBytes(sent) is var bytes && Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : sent;

    private static long Version(StringValues match) =>
        match is [['"', .. var digits, '"']]
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var version) && version > 0
            ? version
            : throw RefusedRequestException.BadRequest(
                $"If-Match must be one quoted version from an ETag, such as \"5\"; it is '{match}'. For an absent register, use "
                + "If-None-Match: *");
}
