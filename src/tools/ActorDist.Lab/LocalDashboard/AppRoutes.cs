using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Web;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The routes that an ActorDist node answers for its whole cluster. For an application, the lab answers them.</summary>
internal static class AppRoutes
{
    private const string Heartbeat = ": alive\n\n";
    private const int LogLines = 1000;
    private const int MaxLineLength = 2000;

    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    public static void Map(WebApplication app, ClusterRecorder recorder, ClusterButtons buttons, AppRebuild rebuild)
    {
        app.MapGet("/alive", http => JsonAnswer.WriteAsync(http, new { Alive = true }));
        app.MapGet("/events", http => KeepAliveAsync(http, app.Lifetime.ApplicationStopping));
        app.MapPost("/lab/follow", http => FollowRoute.ServeAsync(http, new ClusterHome(recorder.Scene.Home.Folder)));
        app.MapGet("/v1/faults", http => ListFaultsAsync(http, recorder.Scene.Home));
        app.MapPost("/v1/faults", http => AnswerAsync(http, async () =>
        {
            var change = await JsonSerializer.DeserializeAsync<LinkChange>(http.Request.Body, NodeHttp.Format, http.RequestAborted)
                ?? throw new ClusterException("The body names no shape.");
            return await AppLinks.ApplyAsync(change, new ClusterHome(recorder.Scene.Home.Folder), app.Lifetime.ApplicationStopping);
        }));
        app.MapDelete("/v1/faults", http => AnswerAsync(http, async () =>
        {
            await buttons.HealAsync();
            return "all links are healed";
        }));

        // Both are under /lab, so that they require the token if the cluster has one.
        app.MapGet("/lab/nodes/{name}/log", http => WriteLogAsync(http, recorder.Scene.Home));
        app.MapPost("/lab/rebuild", http => JsonAnswer.DoAsync(http, () => rebuild.RunAsync(new ClusterHome(recorder.Scene.Home.Folder))));
    }

    /// <summary>The name only selects one of the cluster's nodes. It never becomes part of a path.</summary>
    private static Task WriteLogAsync(HttpContext http, ClusterHome home)
    {
        var name = $"{http.Request.RouteValues["name"]}";
        if (home.Nodes.FirstOrDefault(each => string.Equals(each.Name, name, StringComparison.Ordinal)) is not { } node)
            return JsonAnswer.RefuseAsync(http, StatusCodes.Status404NotFound, $"The cluster has no node '{name}'.");

        var lines = node.LogTail(LogLines).Select(line => line.Length > MaxLineLength ? $"{line[..MaxLineLength]} ..." : line);
        return JsonAnswer.WriteAsync(http, new { Path = node.ConsoleLog, Lines = lines });
    }

    private static async Task AnswerAsync(HttpContext http, Func<Task<string>> change)
    {
        try
        {
            await JsonAnswer.WriteAsync(http, new { Message = await change() });
        }
        catch (Exception e) when (e is ClusterException or JsonException)
        {
            await JsonAnswer.RefuseAsync(http, StatusCodes.Status400BadRequest, Installation.Current.Hint(e.Message));
        }
    }

    private static async Task ListFaultsAsync(HttpContext http, ClusterHome home)
    {
        var replies = await Task.WhenAll(home.Running.Select(node =>
            NodeHttp.SendAsync(HttpMethod.Get, new Uri(node.Spec.Http, "v1/faults/node"), body: null, ReadTimeout, http.RequestAborted)));
        await JsonAnswer.WriteAsync(http, new { Nodes = replies.Where(reply => reply.IsDone).Select(reply => JsonNode.Parse(reply.Body)) });
    }

    /// <summary>The page judges its connection by this stream. An application's events reach it through /lab/history.</summary>
    private static async Task KeepAliveAsync(HttpContext http, CancellationToken shutdown)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, shutdown);
        using var socket = http.WebSockets.IsWebSocketRequest ? await http.WebSockets.AcceptWebSocketAsync() : null;
        if (socket is null)
            http.Response.ContentType = "text/event-stream";
        try
        {
            while (true)
            {
                if (socket is null)
                    await http.Response.WriteAsync(Heartbeat, end.Token);
                else
                    await socket.SendAsync(Encoding.UTF8.GetBytes(Heartbeat), WebSocketMessageType.Text, endOfMessage: true, end.Token);
                await Task.Delay(HeartbeatInterval, end.Token);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or WebSocketException)
        {
            // The page was closed, or the dashboard is ending.
        }
    }
}
