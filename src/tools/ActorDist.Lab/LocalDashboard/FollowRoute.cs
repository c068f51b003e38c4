using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Following;
using ActorDist.Lab.Web;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Follows one request for the page. The lab keeps nothing of it, so a saved run has no messages.</summary>
internal static class FollowRoute
{
    public static async Task ServeAsync(HttpContext http, ClusterHome home)
    {
        try
        {
            var plan = await JsonSerializer.DeserializeAsync<FollowPlan>(http.Request.Body, NodeHttp.Format, http.RequestAborted);
            await JsonAnswer.WriteAsync(http, await new RequestFollower(home, plan ?? new FollowPlan()).FollowAsync(http.RequestAborted));
        }
        catch (Exception e) when (e is ClusterException or JsonException)
        {
            await JsonAnswer.RefuseAsync(http, StatusCodes.Status400BadRequest, Installation.Current.Hint(e.Message));
        }
    }
}
