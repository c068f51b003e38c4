using System.Net;
using ActorDist.Cluster.Membership;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Http;

/// <summary>
/// Lets a page that another member served use this node (CORS), so that it can fail over when its own node dies.
/// </summary>
internal static class MemberOrigins
{
    private static readonly object Mark = new();

    /// <summary>
    /// Allows reads and the shared editor's writes from the members' origins. Other cross-origin writes are never allowed. It must run
    /// before the <see cref="OriginGuard"/>.
    /// </summary>
    public static void UseMemberOrigins(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        var request = http.Request;
        var origin = request.Headers.Origin.ToString();
        var askedMethod = request.Headers.AccessControlRequestMethod.ToString();
        var isPreflight = HttpMethods.IsOptions(request.Method) && askedMethod.Length > 0;
        var method = isPreflight ? askedMethod : request.Method;
        var isAllowed = origin.Length > 0 && (TokenGuard.IsRead(method) || IsEditorWrite(method, request.Path));
        if (!isAllowed || !IsOfMember(Canonical(origin), http.RequestServices.GetRequiredService<NodeDirectory>()))
            return next(http);

        http.Items[Mark] = true;
        http.Response.Headers.AccessControlAllowOrigin = origin;
        http.Response.Headers.Vary = "Origin";
        if (!isPreflight)
            return next(http);

        // A CORS preflight request carries no token.
        http.Response.Headers.AccessControlAllowHeaders = "Authorization, Last-Event-ID, Content-Type";
        http.Response.Headers.AccessControlAllowMethods = method;
        http.Response.Headers.AccessControlMaxAge = "600";
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    });

    /// <summary>
    /// Whether the request is same-origin, from a non-browser client, or one that a member's page may send. WebSockets need this check,
    /// because CORS does not cover them.
    /// </summary>
    public static bool IsMember(HttpContext http) => http.Items.ContainsKey(Mark) || OriginGuard.IsOwn(http.Request);

    /// <summary>The editor sends its edits and its cursor, and has the text written to a majority.</summary>
    private static bool IsEditorWrite(string method, PathString path) => path.Value?.Split('/') switch
    {
        ["", "v1", "documents", _, "edits" or "cursors"] => HttpMethods.IsPost(method),
        ["", "v1", "crdts", "text", _] => HttpMethods.IsPut(method),
        _ => false,
    };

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
