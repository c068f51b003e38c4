using System.Net;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Http;

/// <summary>
/// Protects against cross-site requests, which browsers also send to 127.0.0.1. Writes must be same-origin or come from a non-browser
/// client. On a loopback listener, the Host header must be loopback or the public URL's host, to prevent DNS rebinding.
/// </summary>
public static class OriginGuard
{
    /// <summary>Adds the guard to a node that is not behind a proxy.</summary>
    public static void UseOriginGuard(this IApplicationBuilder app, IPAddress address) => app.UseOriginGuard(address, publicUrl: null);

    /// <summary>Guards every route.</summary>
    /// <param name="app">The application.</param>
    /// <param name="address">The address that the node listens on.</param>
    /// <param name="publicUrl">The node's external URL behind a proxy, or null.</param>
    public static void UseOriginGuard(this IApplicationBuilder app, IPAddress address, Uri? publicUrl = null)
    {
        var (isLoopback, known) = (IPAddress.IsLoopback(address), new PublicAddress(publicUrl));
        app.Use((http, next) =>
        {
            http.Features.Set(known);
            return next(http);
        });
        app.Use((http, next) => isLoopback && !IsLoopback(http.Request.Host.Host) && !IsPublic(http.Request.Host.Host)
            ? NodeJson.WriteErrorAsync(
                http,
                StatusCodes.Status421MisdirectedRequest,
                $"This node serves loopback only, but the request is for the host '{http.Request.Host.Host}'. Behind a proxy, set "
                + "actordist.http.public-url to the URL that browsers use.")
            : TokenGuard.IsRead(http.Request.Method) || IsOwn(http.Request)
                ? next(http)
                : NodeJson.WriteErrorAsync(
                    http, StatusCodes.Status403Forbidden, "Cross-origin requests may not change state."));

        // Ignore the port, because proxies may drop it, as nginx's $host does.
        bool IsPublic(string host) => string.Equals(host, publicUrl?.Host, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The start of absolute links. Behind a proxy, the request's own scheme and host are not those that the client used.</summary>
    internal static string PublicOrigin(HttpContext http) =>
        http.Features.Get<PublicAddress>()?.Url?.GetLeftPart(UriPartial.Authority) ?? $"{http.Request.Scheme}://{http.Request.Host}";

    internal static bool IsLoopback(string host) => LocalRequests.IsLoopback(host);

    /// <summary>Whether a request is same-origin or comes from a non-browser client.</summary>
    internal static bool IsOwn(HttpRequest request)
    {
        var publicUrl = request.HttpContext.Features.Get<PublicAddress>()?.Url;
        var (site, origin) = (request.Headers["Sec-Fetch-Site"].ToString(), request.Headers.Origin.ToString());
        return site is "" or "same-origin" or "none"
            && (origin.Length == 0
                || string.Equals(origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase)
                || string.Equals(origin, publicUrl?.GetLeftPart(UriPartial.Authority), StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>A request feature that carries the node's external URL.</summary>
    private sealed record PublicAddress(Uri? Url);
}
