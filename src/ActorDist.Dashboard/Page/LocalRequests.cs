using System.Net;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Dashboard.Page;

/// <summary>Recognizes requests that were made on this machine. The node uses it too, and the lab compiles this file.</summary>
internal static class LocalRequests
{
    /// <summary>The rule of <see cref="IsLocal"/>, for error messages.</summary>
    public const string Rule = "direct requests to localhost, without a proxy's headers and not in HTTP/1.0";

    private static readonly string[] ProxyHeaders = ["Forwarded", "Via", "X-Forwarded-", "X-Original-", "X-Real-IP"];

    /// <summary>
    /// A loopback connection is not enough. A reverse proxy connects from loopback too, and so does a browser that shows a foreign site
    /// whose name resolves to 127.0.0.1 (DNS rebinding).
    /// </summary>
    public static bool IsLocal(HttpContext http) =>
        http.Connection.RemoteIpAddress is { } client && IPAddress.IsLoopback(client)
        && IsLoopback(http.Request.Host.Host)
        // Treat HTTP/1.0 as proxied. No browser uses it, but most nginx versions do, and they add no forwarding header by default.
        && !HttpProtocol.IsHttp10(http.Request.Protocol)
        && !http.Request.Headers.Keys.Any(name => ProxyHeaders.Any(start => name.StartsWith(start, StringComparison.OrdinalIgnoreCase)));

    /// <summary>False if a browser sent the request for another site's page.</summary>
    public static bool HasOwnOrigin(HttpRequest request)
    {
        var origin = request.Headers.Origin.ToString();
        return origin.Length == 0 || string.Equals(origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase);
    }

    public static bool IsLoopback(string host) =>
        host is "127.0.0.1"
        || string.Equals(host, "localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
}
