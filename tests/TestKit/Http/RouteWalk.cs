using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Xunit;

namespace ActorDist.Testing.Http;

/// <summary>Requests every route that a server has mapped.</summary>
internal static class RouteWalk
{
    /// <summary>One request without a body for each route and method. Every parameter is <c>x</c>.</summary>
    public static List<HttpRequestMessage> RequestsOf(IEndpointRouteBuilder routes) =>
    [
        .. from endpoint in routes.DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
           from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
           select new HttpRequestMessage(new HttpMethod(method), PathOf(endpoint.RoutePattern)),
    ];

    /// <summary>Fails if a cache may reuse any of the answers. A page's file may be stored, if it is revalidated at each use.</summary>
    public static async Task AssertNotCacheableAsync(HttpClient http, IEnumerable<HttpRequestMessage> requests)
    {
        var cancellation = TestContext.Current.CancellationToken;
        List<string> cacheable = [];
        foreach (var request in requests)
        {
            using var reply = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
            var isPageFile = reply.Headers.ETag is not null && reply.Headers.Contains("Content-Security-Policy");
            var expected = isPageFile ? "no-cache" : "no-store";
            var actual = reply.Headers.CacheControl?.ToString();
            if (!string.Equals(actual, expected, StringComparison.Ordinal))
                cacheable.Add($"{request.Method} {request.RequestUri!.AbsolutePath}: {(int)reply.StatusCode} '{actual}'");
        }

        Assert.True(cacheable.Count == 0, $"{cacheable.Count} answers are cacheable:\n{string.Join('\n', cacheable)}");
    }

    private static string PathOf(RoutePattern pattern)
    {
        var segments = pattern.PathSegments.Select(segment => string.Concat(segment.Parts.Select(TextOf)));
        return "/" + string.Join('/', segments);
    }

    private static string TextOf(RoutePatternPart part) => part switch
    {
        RoutePatternLiteralPart literal => literal.Content,
        RoutePatternSeparatorPart separator => separator.Content,
        _ => "x",
    };
}
