using System.Text;
using System.Text.Json;
using Microsoft.Net.Http.Headers;

namespace ActorDist.Node.Http;

/// <summary>
/// Parses JSON request bodies. The encoding is UTF-8 unless a byte-order mark or the Content-Type says otherwise. Comments, trailing commas
/// (RFC 8259) and duplicate fields are rejected.
/// </summary>
internal static class JsonBody
{
    private const int MaxDepth = 16;
    private static readonly JsonDocumentOptions Rules = new() { AllowDuplicateProperties = false, MaxDepth = MaxDepth };

    /// <summary>Reads the body. Returns null if it is empty or only white space.</summary>
    /// <exception cref="RefusedRequestException">The body exceeds the limit in bytes.</exception>
    /// <exception cref="JsonException">The body is not valid JSON.</exception>
    public static async ValueTask<JsonElement?> ReadAsync(HttpRequest request, int limit)
    {
        var body = Utf8(await RequestBody.ReadAsync(request, limit, "body"), request.ContentType);
        return body.Span.Trim(" \t\r\n"u8).IsEmpty ? null : Parse(body.Span);
    }

    public static JsonElement Parse(ReadOnlySpan<byte> body)
    {
        if (!System.Text.Unicode.Utf8.IsValid(body))
            throw new JsonException("the JSON is not valid UTF-8. Convert it, or name its charset in Content-Type.");
        try
        {
            return JsonElement.Parse(body, Rules);
        }
        catch (JsonException e) when (e.Message.Contains("trailing comma", StringComparison.Ordinal))
        {
            // Replace the library's message, which suggests changing the reader options. A client cannot do that.
            throw new JsonException(
                $"JSON does not allow a trailing comma. LineNumber: {e.LineNumber} | BytePositionInLine: {e.BytePositionInLine}.", e);
        }
        catch (InvalidOperationException e)
        {
            throw new JsonException("a field name is not valid Unicode.", e);
        }
    }

    private static ReadOnlyMemory<byte> Utf8(byte[] body, string? contentType) => body switch
    {
        [0xEF, 0xBB, 0xBF, ..] => body.AsMemory(3),
        [0xFF, 0xFE, 0, 0, ..] => Converted(body.AsSpan(4), Encoding.UTF32),
        [0xFF, 0xFE, ..] => Converted(body.AsSpan(2), Encoding.Unicode),
        [0xFE, 0xFF, ..] => Converted(body.AsSpan(2), Encoding.BigEndianUnicode),
        _ when contentType is "application/json" or "application/json; charset=utf-8" => body,
        _ => MediaTypeHeaderValue.TryParse(contentType, out var type) && type.Charset.HasValue ? Converted(body, Named(type.Charset.Value)) : body,
    };

    private static Encoding Named(string charset)
    {
        var name = charset.Trim('"');
        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);
        }
        catch (ArgumentException e)
        {
            throw new JsonException($"the charset '{name}' of its Content-Type is not known; send UTF-8.", e);
        }
    }

    private static byte[] Converted(ReadOnlySpan<byte> body, Encoding encoding) =>
        encoding.CodePage == Encoding.UTF8.CodePage ? body.ToArray() : Encoding.UTF8.GetBytes(encoding.GetString(body));
}
