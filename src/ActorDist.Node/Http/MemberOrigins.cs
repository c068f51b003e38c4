using System.Net;
using ActorDist.Cluster.Membership;

namespace ActorDist.Node.Http;

/// <summary>Lets the page of another member read from this node (CORS), so that it can go on here when its own node has died.</summary>
public static class MemberOrigins
{
    private static readonly object Mark = new();

    /// <summary>Allows reads to pages of members; what changes something is never allowed to another origin.</summary>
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
                // A browser asks first, without the token, whether it may send one.
                http.Response.Headers.AccessControlAllowHeaders = "Authorization, Last-Event-ID";
                http.Response.StatusCode = StatusCodes.Status204NoContent;
                return Task.CompletedTask;
            }
        }

        return next(http);
    });

    /// <summary>Whether a request comes from a program, or from a page of this node or of another member. Of streams that browsers let any page read.</summary>
    public static bool IsMember(HttpContext http) => http.Items.ContainsKey(Mark) || OriginGuard.IsOwn(http.Request);

    /// <summary>A node that has died counts: its page is the one that needs this, and may first ask when the node is long removed.</summary>
    private static bool IsOfMember(string origin, NodeDirectory directory) => directory.Nodes.Concat(directory.Former)
        .Any(node => string.Equals(Canonical(node.HttpAddress.GetLeftPart(UriPartial.Authority)), origin, StringComparison.OrdinalIgnoreCase));

    /// <summary>A page of this machine may have come by any of its names; a node announces one.</summary>
    private static string Canonical(string origin) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var uri) && OriginGuard.IsLoopback(uri.IdnHost)
            ? $"{uri.Scheme}://{IPAddress.Loopback}:{uri.Port}"
            : origin;
}
