using System.Globalization;
using ActorDist.Course.Experiments;
using ActorDist.Lab.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorDist.Course.Tour;

/// <summary>The tour's loopback web server. It serves /stage itself and proxies other routes to the nodes.</summary>
internal static class StageHost
{
    /// <summary>Starts the server, which listens until disposed.</summary>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<WebApplication> StartAsync(int port, Director director, CancellationToken cancellation)
    {
        var app = ClusterProxy.Create(port, () => director.Scene);
        MapSteps(app, director);
        Map(app, director);
        await app.StartAsync(cancellation);
        return app;
    }

    /// <summary>The folder of the experiment's source file.</summary>
    private static string TopicOf(IExperiment experiment) =>
        experiment.GetType().Namespace!.Split('.').ElementAtOrDefault(3)?.Replace("Crdts", "CRDTs", StringComparison.Ordinal)
        ?? "Workloads under faults";

    private static void MapSteps(WebApplication app, Director director)
    {
        app.MapPost("/stage/steps/{name}", http => JsonAnswer.DoAsync(
            http, () => director.BeginStepAsync((string)http.Request.RouteValues["name"]!)));
        app.MapGet("/stage/steps/{name}", http =>
        {
            var act = director.Step((string)http.Request.RouteValues["name"]!);
            _ = int.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var after);
            return JsonAnswer.WriteAsync(
                http, act?.Take(string.Equals(http.Request.Query["id"], act.Id, StringComparison.Ordinal) ? after : 0));
        });
        app.MapPost("/stage/act/continue", http => JsonAnswer.DoAsync(http, () =>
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

    private static void Map(WebApplication app, Director director)
    {
        app.MapGet("/stage/tour", http => JsonAnswer.WriteAsync(http, new
        {
            Steps = TourStep.All,
            Experiments = ExperimentCommand.Experiments
                .Select(each => new { each.Name, each.Claim, Topic = TopicOf(each) })
                .Prepend(new { FreePlay.Name, FreePlay.Claim, Topic = "This cluster" }),
        }));
        app.MapGet("/stage/state", http =>
        {
            _ = long.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var after);
            var (last, operations) = director.Feed.After(after);
            return JsonAnswer.WriteAsync(http, new { director.Act, director.Verdicts, Last = last, Operations = operations });
        });
        app.MapPost("/stage/experiments/{name}", http => JsonAnswer.DoAsync(http, () =>
        {
            director.Begin((string)http.Request.RouteValues["name"]!);
            return Task.CompletedTask;
        }));
        app.MapDelete("/stage/act", http => JsonAnswer.DoAsync(http, () =>
        {
            director.Stop();
            return Task.CompletedTask;
        }));
        app.MapPost("/stage/nodes/{name}/start", http => JsonAnswer.DoAsync(
            http, () => director.StartNodeAsync((string)http.Request.RouteValues["name"]!, http.RequestAborted)));
        app.MapGet("/stage/reports/{run}", http =>
        {
            if (director.Report((string)http.Request.RouteValues["run"]!) is not { } file)
                return JsonAnswer.RefuseAsync(http, StatusCodes.Status404NotFound, "There is no such report.");
            http.Response.ContentType = "text/html; charset=utf-8";
            return http.Response.SendFileAsync(file, http.RequestAborted);
        });
        app.MapGet("/cluster/overview", async http => await JsonAnswer.WriteAsync(
            http, await WholeOverview.OfAsync(director.Scene, http.Request.QueryString.ToString(), http.RequestAborted)));
    }
}
