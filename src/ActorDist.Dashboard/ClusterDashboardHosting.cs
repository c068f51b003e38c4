using System.Globalization;
using System.Text.Json;
using ActorDist.Dashboard.Page;
using ActorDist.Management.Overview.Gossip;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorDist.Dashboard;

/// <summary>Adds the dashboard and pbm to an Akka.NET application.</summary>
public static class ClusterDashboardHosting
{
    /// <summary>Makes this member report to the dashboard and accept pbm clients. It needs no web server.</summary>
    public static AkkaConfigurationBuilder AddClusterDashboard(
        this AkkaConfigurationBuilder akka, ClusterDashboardOptions? options = null) => akka.AddClusterReporter(options);

    /// <summary>Serves the read-only dashboard of the <see cref="ActorSystem"/> in the application's services.</summary>
    /// <param name="routes">The application or a route group.</param>
    /// <param name="prefix">The path of the page. Its files and its data, <c>overview</c>, are below that path.</param>
    /// <param name="allowRemote">
    /// If false, requests from other machines or from a recognizable proxy get status 403. Outside the Development environment, the rest
    /// are redirected to a separate loopback port, unless the endpoints require authorization.
    /// </param>
    /// <returns>A builder for all of the dashboard's endpoints, for example to call <c>RequireAuthorization</c>.</returns>
    public static IEndpointConventionBuilder MapClusterDashboard(
        this IEndpointRouteBuilder routes, string prefix = "/dashboard", bool allowRemote = false)
    {
        var assets = new DashboardAssets(typeof(DashboardAssets).Assembly);
        var pages = assets.Names.ToDictionary(name => $"/{name}", RequestDelegate (name) => http => assets.ServeAsync(http, name), StringComparer.Ordinal);
        pages["/"] = http => ServePageAsync(http, assets);
        pages["/overview"] = ServeOverviewAsync;
        pages["/gossip"] = ServeGossipAsync;
        Uri? entry = null;
        var privateUrl = new Lazy<Task<string>>(new PrivatePort(routes.ServiceProvider, Uncached(ServePrivatelyAsync)).StartAsync);
        var group = routes.MapGroup(prefix).ExcludeFromDescription();
        foreach (var (path, serve) in pages)
            group.MapGet(path, Uncached(allowRemote ? serve : http => ServeLocallyAsync(http, path)));
        return group;

        async Task ServeLocallyAsync(HttpContext http, string path)
        {
            if (!LocalRequests.IsLocal(http))
                await RefuseAsync(http);
            else if (http.RequestServices.GetRequiredService<IHostEnvironment>().IsDevelopment() || RequiresAuthorization(http))
                await pages[path](http);
            else
                await RedirectAsync(http, path);
        }

        async Task RedirectAsync(HttpContext http, string path)
        {
            var request = http.Request;
            if (path is "/")
                entry = new Uri(UriHelper.BuildAbsolute(request.Scheme, request.Host, request.PathBase, request.Path));
            http.Response.Redirect($"{await privateUrl.Value}{path}{request.QueryString}");
        }

        Task ServePrivatelyAsync(HttpContext http)
        {
            if (!LocalRequests.IsLocal(http))
                return RefuseAsync(http);
            var path = $"{http.Request.Path}";
            if (!pages.TryGetValue(path, out var serve))
                return WriteErrorAsync(http, StatusCodes.Status404NotFound, "This port serves only the dashboard.");
            if (entry is not { } url)
                return serve(http);

            // This port changes with each restart. The page then returns to the address at which it was opened.
            http.Response.Headers["Dashboard-Entry"] = url.AbsoluteUri;
            return path is "/" ? assets.ServeAsync(http, "index.html", $" {url.GetLeftPart(UriPartial.Authority)}") : serve(http);
        }
    }

    /// <summary>Forbids caches to store the answer. The page's files replace the header with their own.</summary>
    private static RequestDelegate Uncached(RequestDelegate serve) => http =>
    {
        http.Response.Headers.CacheControl = "no-store";
        return serve(http);
    };

    private static bool RequiresAuthorization(HttpContext http) =>
        http.GetEndpoint()?.Metadata is { } metadata && metadata.GetMetadata<IAllowAnonymous>() is null
        && (metadata.GetMetadata<IAuthorizeData>() is not null
            || http.RequestServices.GetService<IOptions<AuthorizationOptions>>()?.Value.FallbackPolicy is not null);

    private static Task RefuseAsync(HttpContext http) => WriteErrorAsync(
        http, StatusCodes.Status403Forbidden, "The dashboard serves only direct requests to localhost. "
            + "To serve others, call MapClusterDashboard(prefix, allowRemote: true).RequireAuthorization().");

    private static Task ServePageAsync(HttpContext http, DashboardAssets assets)
    {
        var lastSegment = (http.Request.PathBase + http.Request.Path).ToUriComponent().Split('/')[^1];
        if (lastSegment.Length == 0)
            return assets.ServeAsync(http, "index.html");

        // The page's relative links need the slash. A relative redirect also works behind a proxy that adds a prefix.
        http.Response.Redirect($"./{lastSegment}/{http.Request.QueryString}");
        return Task.CompletedTask;
    }

    private static Task ServeOverviewAsync(HttpContext http)
    {
        return http.RequestServices.GetService<ActorSystem>() is { } system && ClusterDashboard.Find(system) is { } dashboard
            ? http.Response.WriteAsJsonAsync(dashboard.Snapshot(), JsonSerializerOptions.Web, http.RequestAborted)
            : WriteErrorAsync(http, StatusCodes.Status503ServiceUnavailable, "The dashboard has not started. Call AddClusterDashboard in "
                + "AddAkka. Without Akka.Hosting, call ClusterDashboard.StartAsync and register the ActorSystem as a service.");
    }

    private static async Task ServeGossipAsync(HttpContext http)
    {
        var after = long.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var time) ? time : 0;
        var report = http.RequestServices.GetService<ActorSystem>() is { } system && ClusterDashboard.Find(system) is not null
            ? await new GossipSurvey(system).AskAsync($"{http.Request.Query["node"]}", after, http.RequestAborted)
            : null;
        await http.Response.WriteAsJsonAsync(new { Report = report }, JsonSerializerOptions.Web, http.RequestAborted);
    }

    private static Task WriteErrorAsync(HttpContext http, int status, string message) =>
        Results.Text(message, statusCode: status).ExecuteAsync(http);
}
