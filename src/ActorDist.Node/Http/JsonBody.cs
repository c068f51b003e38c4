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

    static JsonBody() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>Reads the body. Returns null if it is empty or only white space.</summary>
    /// <exception cref="RefusedRequestException">The body exceeds the limit in bytes.</exception>
    /// <exception cref="JsonException">The body is not valid JSON.</exception>
    public static async ValueTask<JsonElement?> ReadAsync(HttpRequest request, int limit)
    {
        var text = Decode(await RequestBody.ReadAsync(request, limit, "body"), request.GetTypedHeaders().ContentType);
        return string.IsNullOrWhiteSpace(text) ? null : Parse(text);
    }

    public static JsonElement Parse(string body)
    {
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

    private static string Decode(byte[] body, MediaTypeHeaderValue? type)
    {
        var charset = HeaderUtilities.RemoveQuotes(type?.Charset ?? default).Value ?? "utf-8";
        try
        {
            var encoding = Encoding.GetEncoding(charset, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
            using var reader = new StreamReader(new MemoryStream(body), encoding, bufferSize: body.Length + 1);
            return reader.ReadToEnd();
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new JsonException($"it cannot be read as '{charset}'. Send UTF-8, or name a known charset in Content-Type.", e);
        }
    }
}
