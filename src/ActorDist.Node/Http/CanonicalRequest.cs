using System.Text;
using System.Text.Json;
using ActorDist.Node.Http.Description;
using Microsoft.AspNetCore.Routing.Patterns;

namespace ActorDist.Node.Http;

/// <summary>
/// Normalizes a request, so that equivalent retries compare equal. Hashes of the raw and normalized forms are persisted, so keep both
/// stable.
/// </summary>
internal static class CanonicalRequest
{
    /// <summary>Rebuilds the path from the route template.</summary>
    public static string PathOf(HttpRequest request, RouteEndpoint endpoint) => new PathString(string.Concat(
        endpoint.RoutePattern.PathSegments.Select(segment => "/" + string.Concat(segment.Parts.Select(part => part switch
        {
            RoutePatternParameterPart value => $"{request.RouteValues[value.Name]}".Replace("%2f", "%2F", StringComparison.Ordinal),
            RoutePatternLiteralPart literal => literal.Content,
            _ => ((RoutePatternSeparatorPart)part).Content,
        }))))).ToString();

    /// <summary>Serializes the method, object name, context, query and body in normalized form.</summary>
    /// <exception cref="RefusedRequestException">The path does not name a quorum object.</exception>
    public static byte[] ContentOf(HttpRequest request, RouteEndpoint endpoint, byte[] body)
    {
        var query = request.Query.Select(pair => $"{pair.Key.ToLowerInvariant()}={pair.Value}").Order(StringComparer.Ordinal);
        string[] head = [request.Method.ToUpperInvariant(), QuorumObjectOf(request), $"{request.Headers["Quorum-Context"]}", .. query];
        var type = endpoint.Metadata.GetMetadata<RouteDescription>()?.Body;
        return [.. Encoding.UTF8.GetBytes(string.Join('&', head.Select(Uri.EscapeDataString)) + "\n"), .. Reformat(body, type)];
    }

    /// <summary>The routed path cannot tell a slash in a name from the text %2F.</summary>
    public static string QuorumObjectOf(HttpRequest request)
    {
        try
        {
            return request.RouteValues.ContainsKey("bucket") ? QuorumKeyPath.Of(request.HttpContext).Text : "";
        }
        catch (FormatException e)
        {
            throw RefusedRequestException.BadRequest(e.Message);
        }
    }

    private static byte[] Reformat(byte[] body, Type? type)
    {
        if (type is null || type == RouteDescription.Bytes || NodeJsonContext.Default.GetTypeInfo(type) is not { } json)
            return body;
        try
        {
            return JsonSerializer.SerializeToUtf8Bytes(JsonSerializer.Deserialize(body, json), json);
        }
        catch (JsonException)
        {
            // Leave the error to the route's handler.
            return body;
        }
    }
}
