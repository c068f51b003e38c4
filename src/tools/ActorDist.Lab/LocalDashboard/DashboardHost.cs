using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Dashboard.Page;
using ActorDist.Harness.Reports;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;
using ActorDist.Lab.Web;
using ActorDist.Node.Page;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The routes of the local cluster's dashboard. Any other request goes to a running node.</summary>
internal static class DashboardHost
{
    public static WebApplication Create(int port, ClusterRecorder recorder, ClusterButtons buttons)
    {
        var app = ClusterProxy.Create(port, () => recorder.Scene);

        // The page must also load while no node runs, because it has the button that starts one.
        var assets = new DashboardAssets(PlayerPage.Assets);
        foreach (var (path, name) in assets.Names.Select(name => ($"/{name}", name)).Append(("/", "index.html")))
            app.MapGet(path, http => assets.ServeAsync(http, name, $" ws://{http.Request.Host}"));
        app.MapGet(StandalonePage.SavedRunRoute, http =>
            Results.Content(PlayerPage.SavedRun(run: null), StandalonePage.ContentType).ExecuteAsync(http));

        app.MapGet("/cluster/overview", async http =>
        {
            var overview = await WholeOverview.OfAsync(recorder.Scene, http.Request.QueryString.ToString(), http.RequestAborted);
            overview["features"]!.AsArray().Add((JsonNode)"lab");
            if (recorder.IsApp)
                overview["features"]!.AsArray().Add((JsonNode)"faults");
            // Clear the nodes' addresses, so that the page never switches away from this server.
            overview["doors"] = new JsonArray();
            await JsonAnswer.WriteAsync(http, overview);
        });
        var code = new CodeWatch();
        var rebuild = new AppRebuild(app.Lifetime.ApplicationStopping);
        app.MapGet("/lab/history", http => JsonAnswer.WriteAsync(http, recorder.After(
            Time(http, "frames"), Time(http, "seconds"), Time(http, "groups"), code.Read(recorder.Scene.Home), rebuild.Latest)));
        var story = new StoryButtons(recorder, buttons, app.Lifetime.ApplicationStopping);
        app.MapPost("/lab/story/{button}", http => JsonAnswer.DoAsync(
            http, () => story.PressAsync($"{http.Request.RouteValues["button"]}", SeenOf(http.Request.Query))));
        app.MapPost("/lab/nodes", http => JsonAnswer.DoAsync(http, () => buttons.AddNodeAsync(Waits(http))));
        app.MapPost("/lab/nodes/{name}/{verb}", http => JsonAnswer.DoAsync(
            http,
            () => buttons.ChangeNodeAsync($"{http.Request.RouteValues["name"]}", $"{http.Request.RouteValues["verb"]}", Waits(http))));
        app.MapPost("/lab/repair", http => JsonAnswer.DoAsync(http, buttons.RepairAsync));
        app.MapPost("/lab/partition", http => JsonAnswer.DoAsync(
            http, () => buttons.PartitionAsync($"{http.Request.Query["nodes"]}".Split(','))));
        app.MapDelete("/lab/partition", http => JsonAnswer.DoAsync(http, buttons.HealAsync));
        app.MapPost("/lab/traffic", http => JsonAnswer.DoAsync(
            http, () => buttons.StartTrafficAsync($"{http.Request.Query["rate"]}", RequestsOf(http.Request.Query))));
        app.MapDelete("/lab/traffic", http => JsonAnswer.DoAsync(http, buttons.StopTrafficAsync));
        app.MapGet("/lab/servers", async http =>
            await JsonAnswer.WriteAsync(http, await ServerPanel.ReadAsync(recorder.Scene.Home, http.RequestAborted)));
        CloudPanel.Map(app, () => recorder.Scene.Home);
        if (recorder.IsApp)
            AppRoutes.Map(app, recorder, buttons, rebuild);
        return app;
    }

    private static AppRequests RequestsOf(IQueryCollection query) => new(
        new TrafficPlan { Routes = [.. query["route"].OfType<string>()], Expect = query["expect"] },
        new CheckPlan { Write = query["write"], Read = query["read"], Model = query["model"], Retry = $"{query["retry"]}" is "true" });

    private static SeenStory SeenOf(IQueryCollection query) => new(
        int.TryParse(query["press"], NumberStyles.None, CultureInfo.InvariantCulture, out var press) ? press : null,
        query["request"],
        query["owner"]);

    private static bool Waits(HttpContext http) => $"{http.Request.Query["wait"]}" is not "false";

    private static long Time(HttpContext http, string name) =>
        long.TryParse(http.Request.Query[name], NumberStyles.None, CultureInfo.InvariantCulture, out var time) ? time : 0;
}
