using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorDist.Node.Http;

/// <summary>Reads whole bodies up to a limit.</summary>
internal static class RequestBody
{
    /// <summary>Reads the body; empty where there is none.</summary>
    /// <param name="request">The request.</param>
    /// <param name="limit">The most bytes.</param>
    /// <param name="what">What the body is, for the error.</param>
    /// <exception cref="RefusedRequestException">It is longer.</exception>
    public static async ValueTask<byte[]> ReadAsync(HttpRequest request, int limit, string what)
    {
        if (request.ContentLength > limit)
        {
            throw RefusedRequestException.TooLarge($"The {what} has {request.ContentLength} bytes; the limit is {limit}.");
        }

        // One byte more than the limit never comes: the read ends with the body.
        var read = await ReadAtLeastAsync(request, limit + 1);
        var body = read.Length <= limit ? read.ToArray() : null;
        request.BodyReader.AdvanceTo(read.End);
        return body ?? throw RefusedRequestException.TooLarge($"The {what} has more than {limit} bytes, the limit.");
    }

    /// <summary>Buffers so many bytes, or the whole body if it is shorter. The caller advances the reader.</summary>
    /// <exception cref="RefusedRequestException">The body is malformed or the client has left. Neither is an error of the node.</exception>
    public static async ValueTask<ReadOnlySequence<byte>> ReadAtLeastAsync(HttpRequest request, int bytes)
    {
        try
        {
            return (await request.BodyReader.ReadAtLeastAsync(bytes)).Buffer;
        }
        catch (IOException e)
        {
            var status = (e as BadHttpRequestException)?.StatusCode ?? StatusCodes.Status400BadRequest;
            throw new RefusedRequestException(status, $"The body could not be read: {e.Message}");
        }
    }

    /// <summary>Reads the body as JSON; null where there is none.</summary>
    /// <param name="request">The request.</param>
    /// <param name="type">Its serializer.</param>
    /// <param name="limit">The most bytes.</param>
    /// <param name="example">What it should look like, for the error.</param>
    /// <exception cref="RefusedRequestException">It is longer, or something else.</exception>
    public static async ValueTask<T?> ReadJsonAsync<T>(HttpRequest request, JsonTypeInfo<T> type, int limit, string example)
        where T : class
    {
        try
        {
            return await JsonBody.ReadAsync(request, limit) is { } body
                ? Deserialize(WithoutGaps(body), type)
                : null;
        }
        catch (JsonException e)
        {
            throw RefusedRequestException.BadRequest($"Invalid body: {e.Message} The body must be like {example}.");
        }
    }

    private static T Deserialize<T>(JsonElement body, JsonTypeInfo<T> type)
    {
        try
        {
            return body.Deserialize(type) ?? throw new JsonException();
        }
        catch (JsonException e)
        {
            throw new JsonException(JsonMismatch.Find(body, type) ?? $"the value at {e.Path} is not valid.", e);
        }
    }

    /// <summary>The serializer refuses null for a field that may not be so, and lets it into lists.</summary>
    private static JsonElement WithoutGaps(JsonElement body)
    {
        if (body.ValueKind != JsonValueKind.Object)
            return body;
        foreach (var field in body.EnumerateObject())
        {
            if (field.Value.ValueKind == JsonValueKind.Array && field.Value.EnumerateArray().Any(static item => item.ValueKind == JsonValueKind.Null))
                throw new JsonException($"The list '{field.Name}' has null in it.");
        }

        return body;
    }
}
