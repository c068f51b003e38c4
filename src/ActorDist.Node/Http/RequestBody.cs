using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorDist.Node.Http;

/// <summary>Reads whole bodies up to a limit.</summary>
internal static class RequestBody
{
    /// <summary>Reads the whole body. <paramref name="what"/> names it in error messages.</summary>
    /// <exception cref="RefusedRequestException">The body exceeds the limit in bytes.</exception>
    public static async ValueTask<byte[]> ReadAsync(HttpRequest request, int limit, string what)
    {
        if (request.ContentLength > limit)
        {
            throw RefusedRequestException.TooLarge($"The {what} has {request.ContentLength} bytes; the limit is {limit}.");
        }

        // Asking for one byte over the limit reads a valid body to its end and detects an oversized one.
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

    /// <summary>Deserializes the body, or returns null if it is empty. The example is shown in error messages.</summary>
    /// <exception cref="RefusedRequestException">The body is invalid or exceeds the limit in bytes.</exception>
    public static async ValueTask<T?> ReadJsonAsync<T>(HttpRequest request, JsonTypeInfo<T> type, int limit, string example)
        where T : class
    {
        try
        {
            if (await JsonBody.ReadAsync(request, limit) is not { } json)
                return null;

            var body = Deserialize(WithoutGaps(json), type);
            if (ExplicitNulls.Find(json, body, type, request.RouteValues["type"] as string) is { } path)
                throw new JsonException($"'{path}' must not be null. Give a value, or leave the field out.");
            return body;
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
            return body.Deserialize(type) ?? throw new JsonException("It is null.");
        }
        catch (JsonException e)
        {
            // The rest of the serializer's message is for the author of the server.
            var cause = e.GetBaseException().Message.Split(". ")[0].TrimEnd('.');
            var subject = e.Path is ['$', '.', .. var field] ? $"'{field}'" : "it";
            throw new JsonException($"{subject} is not valid. {cause}.", e);
        }
    }

    /// <summary>Rejects null array items. The serializer enforces nullability only for properties.</summary>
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
