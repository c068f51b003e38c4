using System.Globalization;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.Reports;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Yarp.ReverseProxy.Forwarder;

namespace ActorDist.Lab.Stage;

/// <summary>The stage's address on loopback: its own routes below /stage, and for all else the nodes' page and routes.</summary>
internal static class StageHost
{
    /// <summary>Listens until disposed.</summary>
    /// <param name="port">Where, on loopback by all its names.</param>
    /// <param name="director">Decides what is on the stage.</param>
    /// <param name="cancellation">Gives up the start.</param>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<WebApplication> StartAsync(int port, Director director, CancellationToken cancellation)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist-stage" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenLocalhost(port));
        builder.Services.AddRoutingCore();
        builder.Services.AddHttpForwarder();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(1));
        builder.Services.AddSingleton(services => new NodeDoor(services.GetRequiredService<IHttpForwarder>(), director));
        var app = builder.Build();
        app.UseStageGuard();
        app.UseWebSockets();
        app.UseRouting();
        MapSteps(app, director);
        Map(app, director, app.Services.GetRequiredService<NodeDoor>());
        await app.StartAsync(cancellation);
        return app;
    }

    private static void MapSteps(WebApplication app, Director director)
    {
        app.MapPost("/stage/steps/{name}", http => DoAsync(http, () => director.BeginStepAsync((string)http.Request.RouteValues["name"]!)));
        app.MapGet("/stage/steps/{name}", http =>
        {
            var act = director.Step((string)http.Request.RouteValues["name"]!);
            _ = int.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var after);
            return StageJson.WriteAsync(http, act?.Take(string.Equals(http.Request.Query["id"], act.Id, StringComparison.Ordinal) ? after : 0));
        });
        app.MapPost("/stage/act/continue", http => DoAsync(http, () =>
        {
            director.Continue();
            return Task.CompletedTask;
        }));
        app.MapGet("/stage/export", http =>
        {
            http.Response.ContentType = "text/html; charset=utf-8";
            return http.Response.WriteAsync(TourExport.Page(director), http.RequestAborted);
        });
    }

    private static void Map(WebApplication app, Director director, NodeDoor nodes)
    {
        app.MapGet("/stage/tour", http => StageJson.WriteAsync(http, new
        {
            Steps = TourStep.All,
            Experiments = ExperimentCommand.Experiments.Select(each => (each.Name, each.Claim)).Prepend((FreePlay.Name, FreePlay.Claim))
                .Select(each => new { Name = each.Item1, Claim = each.Item2 }),
        }));
        app.MapGet("/stage/state", http =>
        {
            _ = long.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var after);
            var (last, operations) = director.Feed.After(after);
            return StageJson.WriteAsync(http, new { director.Act, director.Verdicts, Last = last, Operations = operations });
        });
        app.MapPost("/stage/experiments/{name}", http => DoAsync(http, () =>
        {
            director.Begin((string)http.Request.RouteValues["name"]!);
            return Task.CompletedTask;
        }));
        app.MapDelete("/stage/act", http => DoAsync(http, () =>
        {
            director.Stop();
            return Task.CompletedTask;
        }));
        app.MapPost("/stage/nodes/{name}/start", http => DoAsync(
            http, () => director.StartNodeAsync((string)http.Request.RouteValues["name"]!, http.RequestAborted)));
        app.MapGet("/stage/reports/{run}", http =>
        {
            if (director.Report((string)http.Request.RouteValues["run"]!) is not { } file)
                return StageJson.RefuseAsync(http, StatusCodes.Status404NotFound, "There is no such report.");
            http.Response.ContentType = "text/html; charset=utf-8";
            http.Response.Headers.ContentSecurityPolicy = PlayerPage.Policy;
            return http.Response.SendFileAsync(file, http.RequestAborted);
        });
        app.Map("/stage/nodes/{name}/http/{**path}", http => nodes.ToAsync(http, (string)http.Request.RouteValues["name"]!));
        app.MapGet("/cluster/overview", async http => await StageJson.WriteAsync(
            http, await WholeOverview.OfAsync(director.Scene, http.Request.QueryString.ToString(), http.RequestAborted)));
        app.MapFallback("{**path}", nodes.ToAnyAsync);
    }

    private static async Task DoAsync(HttpContext http, Func<Task> act)
    {
        try
        {
            await act();
            await StageJson.WriteAsync(http, new { done = true });
        }
        catch (ClusterException e)
        {
            await StageJson.RefuseAsync(http, StatusCodes.Status409Conflict, e.Message);
        }
    }
}
