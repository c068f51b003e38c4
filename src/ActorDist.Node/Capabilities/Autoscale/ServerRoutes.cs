using System.Text.Json.Nodes;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Node.Http;
using static ActorDist.Node.Capabilities.Autoscale.AutoscaleRoutes;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>
/// The routes for a group's servers. Reads return the servers recorded in the group's register, whereas Otter returns 501.
/// </summary>
internal static class ServerRoutes
{
    private const string Servers = Group + "/servers";
    private const string Server = Servers + "/{serverId}";

    public static void Map(ServedRoutes routes)
    {
        routes.Map("GET", Servers, async (http, groups) =>
        {
            var (page, links) = Paging.Of(http, (await ReadAsync(http, groups)).Servers.Items, server => server.Id, most: GroupLimits.MaxServers);
            await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
            {
                ["servers"] = new JsonArray([.. page.Select(DefinitionJson.Server)]),
                ["servers_links"] = links,
            });
        });
        routes.Map("GET", Server, async (http, groups) => await OtterAnswer.WriteAsync(
            http,
            StatusCodes.Status200OK,
            new JsonObject
            {
                ["server"] = DefinitionJson.Server(
                    (await ReadAsync(http, groups)).Servers.Find(ServerId(http)) ?? throw OtterRefusalException.Of(GroupOutcome.NoSuchServer)),
            }));
        routes.Map("DELETE", Server, RepeatRule.Harmless, RemoveAsync);
        routes.Map("PUT", Server + "/protection", RepeatRule.Harmless, (http, groups) => ProtectAsync(http, groups, isProtected: true));
        routes.Map("DELETE", Server + "/protection", RepeatRule.Harmless, (http, groups) => ProtectAsync(http, groups, isProtected: false));
    }

    private static string ServerId(HttpContext http) => (string)http.Request.RouteValues["serverId"]!;

    private static async Task RemoveAsync(HttpContext http, ScalingGroups groups)
    {
        var replace = Flag(http, "replace", otherwise: true);
        var purge = Flag(http, "purge", otherwise: true);
        try
        {
            await DecideAsync(http, groups, stamp => new GroupCommand.RemoveServer(stamp, ServerId(http), replace, purge));
        }
        catch (OtterRefusalException e) when (e.Type is "GroupNotEmptyError")
        {
            // Both rejections share one outcome, because 0.1.1930 cannot read a stored reply with a new one.
            throw new OtterRefusalException(
                StatusCodes.Status403Forbidden,
                "ServerProtectedError",
                $"Server {ServerId(http)} is protected. Remove its protection first, or add ?purge=false to leave it running.");
        }

        await OtterAnswer.WriteAsync(http, StatusCodes.Status202Accepted, new JsonObject());
    }

    private static async Task ProtectAsync(HttpContext http, ScalingGroups groups, bool isProtected)
    {
        await DecideAsync(http, groups, stamp => new GroupCommand.Protect(stamp, [ServerId(http)], isProtected));
        NoContent(http);
    }
}
