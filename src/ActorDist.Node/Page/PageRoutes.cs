using ActorDist.Cluster.Membership;
using ActorDist.Dashboard.Page;

namespace ActorDist.Node.Page;

/// <summary>Serves the dashboard, the document editor and the API page from embedded resources. They use no external services.</summary>
internal static class PageRoutes
{
    private const string Start = "index.html";
    private const string Document = "document.html";
    private const string Api = "api.html";

    private static readonly DashboardAssets Assets = new(typeof(DashboardAssets).Assembly, typeof(PageRoutes).Assembly);
    private static readonly StandalonePage Standalone = new(typeof(DashboardAssets).Assembly, typeof(PageRoutes).Assembly);

    /// <summary>Maps /, /document, /api and the pages' files.</summary>
    public static void MapPage(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/", http => ServeAsync(http, Start)).ExcludeFromDescription();
        routes.MapGet("/document", http => ServeAsync(http, Document)).ExcludeFromDescription();
        routes.MapGet("/api", http => ServeAsync(http, Api)).ExcludeFromDescription();
        routes.MapGet(StandalonePage.SavedRunRoute, http =>
            Results.Content(Standalone.SavedRun(), StandalonePage.ContentType).ExecuteAsync(http)).ExcludeFromDescription();
        foreach (var name in Assets.Names)
        {
            routes.MapGet("/" + name, http => ServeAsync(http, name)).ExcludeFromDescription();
        }
    }

    /// <summary>Whether a path without its trailing slash is one of these routes.</summary>
    internal static bool Serves(string path) =>
        path is "" or "/document" or "/api" or StandalonePage.SavedRunRoute || Assets.Names.Contains(path[1..], StringComparer.Ordinal);

    /// <summary>
    /// Serves a file with a content security policy that allows only local assets. Connections to other nodes are allowed, for failover.
    /// </summary>
    private static Task ServeAsync(HttpContext http, string name)
    {
        var directory = http.RequestServices.GetRequiredService<NodeDirectory>();
        var doors = directory.Nodes.Concat(directory.Former).Select(node => node.HttpAddress)
            .Append(new Uri($"{http.Request.Scheme}://{http.Request.Host}"))
            .Select(door => door.GetLeftPart(UriPartial.Authority))
            .Distinct(StringComparer.Ordinal)
            .Select(door => $" {door} ws{door["http".Length..]}");
        return Assets.ServeAsync(http, name, string.Concat(doors));
    }
}
