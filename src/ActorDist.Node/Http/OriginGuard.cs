using System.Net;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Http;

/// <summary>
/// Keeps other people's web pages out. A browser sends what any page asks of it to 127.0.0.1 too, so what changes something must come from
/// a page of this very node or from a program that is no browser; and where a node listens on loopback, the host of a request must be
/// loopback, else a name that an attacker points at 127.0.0.1 (DNS rebinding) would make his page one of ours.
/// </summary>
public static class OriginGuard
{
    /// <summary>Adds the guard to a node that is not behind a proxy.</summary>
    public static void UseOriginGuard(this IApplicationBuilder app, IPAddress address) => app.UseOriginGuard(address, publicUrl: null);

    /// <summary>Guards every route.</summary>
    /// <param name="app">The application.</param>
    /// <param name="address">Where the node listens.</param>
    /// <param name="publicUrl">Where browsers reach it through a proxy; null for no such place.</param>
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

        // Proxies pass the name on without the port, as nginx's $host has it.
        bool IsPublic(string host) => string.Equals(host, publicUrl?.Host, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The start of absolute links. Behind a proxy, the request's own scheme and host are not those that the client used.</summary>
    internal static string PublicOrigin(HttpContext http) =>
        http.Features.Get<PublicAddress>()?.Url?.GetLeftPart(UriPartial.Authority) ?? $"{http.Request.Scheme}://{http.Request.Host}";

    /// <summary>Whether a host is this machine to itself.</summary>
    internal static bool IsLoopback(string host) => LocalRequests.IsLoopback(host);

    /// <summary>Whether a request comes from a page of this very node, or from no page.</summary>
    internal static bool IsOwn(HttpRequest request)
    {
        var publicUrl = request.HttpContext.Features.Get<PublicAddress>()?.Url;
        var (site, origin) = (request.Headers["Sec-Fetch-Site"].ToString(), request.Headers.Origin.ToString());
        return site is "" or "same-origin" or "none"
            && (origin.Length == 0
                || string.Equals(origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase)
                || string.Equals(origin, publicUrl?.GetLeftPart(UriPartial.Authority), StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Where browsers reach the node through a proxy, with each request.</summary>
    private sealed record PublicAddress(Uri? Url);
}
