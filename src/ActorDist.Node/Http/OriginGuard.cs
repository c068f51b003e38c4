using System.Net;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Http;

/// <summary>
/// Protects against cross-site requests, which browsers also send to 127.0.0.1. Writes must be same-origin, come from a non-browser
/// client, or be allowed by <see cref="MemberOrigins"/>. On a loopback listener, the Host header must be loopback or the public URL's host,
/// to prevent DNS rebinding.
/// </summary>
internal static class OriginGuard
{
    /// <summary>Guards every route.</summary>
    /// <param name="app">The application.</param>
    /// <param name="address">The address that the node listens on.</param>
    /// <param name="publicUrl">The node's external URL behind a proxy, or null.</param>
    public static void UseOriginGuard(this IApplicationBuilder app, IPAddress address, Uri? publicUrl = null)
    {
        var isLoopback = IPAddress.IsLoopback(address);
        var known = new PublicAddress(publicUrl);
        app.Use((http, next) =>
        {
            http.Features.Set(known);
            var host = http.Request.Host.Host;
            if (isLoopback && !LocalRequests.IsLoopback(host) && !IsPublic(host))
            {
                var error = $"This node serves loopback only, but the request is for the host '{host}'. Behind a proxy, set a token, "
                    + "and set actordist.http.public-url to the URL that browsers use.";
                return NodeJson.WriteErrorAsync(http, StatusCodes.Status421MisdirectedRequest, error);
            }

            if (TokenGuard.IsRead(http.Request.Method) || MemberOrigins.IsMember(http))
                return next(http);

            return NodeJson.WriteErrorAsync(http, StatusCodes.Status403Forbidden, "Cross-origin requests may not change state.");
        });

        // Ignore the port, because proxies may drop it, as nginx's $host does.
        bool IsPublic(string host) => string.Equals(host, publicUrl?.Host, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The start of absolute links. Behind a proxy, the request's own scheme and host are not those that the client used.</summary>
    internal static string PublicOrigin(HttpContext http) =>
        http.Features.Get<PublicAddress>()?.Url?.GetLeftPart(UriPartial.Authority) ?? $"{http.Request.Scheme}://{http.Request.Host}";

    /// <summary>Whether a request is same-origin or comes from a non-browser client.</summary>
    internal static bool IsOwn(HttpRequest request)
    {
        if (request.Headers["Sec-Fetch-Site"].ToString() is not ("" or "same-origin" or "none"))
            return false;

        return LocalRequests.HasOwnOrigin(request)
            || string.Equals(request.Headers.Origin.ToString(), PublicOrigin(request.HttpContext), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>A request feature that carries the node's external URL.</summary>
    private sealed record PublicAddress(Uri? Url);
}
