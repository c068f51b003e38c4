using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Web;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Gives the Autoscaling view the local cloud's own record of a group, and lets it break a server.</summary>
internal static class CloudPanel
{
    private const string NoCloud = "This cluster does not use the local cloud.";
    private const string NoAnswer = "The cloud does not answer. Press Repair in the Cluster view.";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static void Map(WebApplication app, Func<ClusterHome> home)
    {
        app.MapGet("/lab/cloud", http => ReadAsync(http, home()));
        app.MapPost("/lab/cloud/{server}/fail", http => JsonAnswer.DoAsync(
            http, () => FailAsync(home(), $"{http.Request.RouteValues["server"]}", http.RequestAborted)));
    }

    /// <summary>Uses the routes that injected cloud faults do not affect, so that watching does not use up a fault.</summary>
    private static async Task ReadAsync(HttpContext http, ClusterHome home)
    {
        if (home.Cloud is not { } cloud)
        {
            await JsonAnswer.RefuseAsync(http, StatusCodes.Status404NotFound, NoCloud);
            return;
        }

        var group = Uri.EscapeDataString($"{http.Request.Query["group"]}");
        var after = long.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var seq) ? seq : 0;
        try
        {
            var listed = await GetAsync<ServerPage>($"v1/operator/group-servers?group={group}");
            var ledger = await GetAsync<LedgerPage>($"v1/ledger?group={group}&after={after}");
            var servers = listed.Servers.Where(server => server.Status is not "DELETED").Select(DrawnServer.Of);
            await JsonAnswer.WriteAsync(http, new { Servers = servers, ledger.Entries });
        }
        catch (HttpRequestException)
        {
            await JsonAnswer.RefuseAsync(http, StatusCodes.Status503ServiceUnavailable, NoAnswer);
        }

        Task<T> GetAsync<T>(string route) => NodeHttp.GetAsync<T>(new Uri(cloud.Spec.Http, route), Timeout, http.RequestAborted);
    }

    private static async Task FailAsync(ClusterHome home, string server, CancellationToken cancellation)
    {
        var cloud = home.Cloud ?? throw new ClusterException(NoCloud);
        if (!server.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-'))
            throw new ClusterException($"'{server}' is not the ID of a server.");
        try
        {
            await cloud.Client.FailBuildAsync(server, cancellation);
        }
        catch (HttpRequestException e)
        {
            throw new ClusterException(NoAnswer, e);
        }
    }
}

internal sealed record LedgerPage(IReadOnlyList<LedgerEntry> Entries);
