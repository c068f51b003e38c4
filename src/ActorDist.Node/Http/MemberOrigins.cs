using System.Net;
using ActorDist.Cluster.Membership;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Http;

/// <summary>
/// Lets a dashboard served by another member read from this node (CORS), so that it can fail over when its own node dies.
/// </summary>
internal static class MemberOrigins
{
    private static readonly object Mark = new();

    /// <summary>Allows cross-origin reads from the members' origins. Cross-origin writes are never allowed.</summary>
    public static void UseMemberOrigins(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        var origin = http.Request.Headers.Origin.ToString();
        if (origin.Length > 0 && TokenGuard.IsRead(http.Request.Method) && IsOfMember(Canonical(origin), http.RequestServices.GetRequiredService<NodeDirectory>()))
        {
            http.Items[Mark] = true;
            http.Response.Headers.AccessControlAllowOrigin = origin;
            http.Response.Headers.Vary = "Origin";
            if (HttpMethods.IsOptions(http.Request.Method) && HttpMethods.IsGet(http.Request.Headers.AccessControlRequestMethod.ToString()))
            {
                // A CORS preflight request carries no token.
                http.Response.Headers.AccessControlAllowHeaders = "Authorization, Last-Event-ID";
                http.Response.StatusCode = StatusCodes.Status204NoContent;
                return Task.CompletedTask;
            }
        }

        return next(http);
    });

    /// <summary>
    /// Whether the request comes from a member's origin or a non-browser client. WebSockets need this check, because CORS does not cover
    /// them.
    /// </summary>
    public static bool IsMember(HttpContext http) => http.Items.ContainsKey(Mark) || OriginGuard.IsOwn(http.Request);

    /// <summary>
    /// Whether an origin belongs to a current or former member. A dead node's dashboard may fail over long after the node was removed.
    /// </summary>
    private static bool IsOfMember(string origin, NodeDirectory directory) => directory.Nodes.Concat(directory.Former)
        .Any(node => string.Equals(Canonical(node.HttpAddress.GetLeftPart(UriPartial.Authority)), origin, StringComparison.OrdinalIgnoreCase));

    /// <summary>Normalizes loopback names, because the browser may use a different one than the node advertises.</summary>
    private static string Canonical(string origin) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var uri) && LocalRequests.IsLoopback(uri.IdnHost)
            ? $"{uri.Scheme}://{IPAddress.Loopback}:{uri.Port}"
            : origin;
}
