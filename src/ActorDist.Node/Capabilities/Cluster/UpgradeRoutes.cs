using ActorDist.Cluster.Health;
using ActorDist.Management.Commands;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The route that finalizes a rolling upgrade.</summary>
internal static class UpgradeRoutes
{
    public static void MapUpgradeRoutes(this IEndpointRouteBuilder routes) => routes
        .MapPut("/v1/upgrade/finalized", RefusedRequestException.Answered<ClusterDoctor>(routes.ServiceProvider, FinalizeAsync))
        .WithMetadata(RepeatRule.Harmless, new RouteDescription(
            "cluster", "Turns on this version's stored formats. The cluster cannot roll back afterwards.", RouteInput.IdempotencyKey)
        {
            Status = 204,
            Refusals = [409],
        });

    private static async Task FinalizeAsync(HttpContext http, ClusterDoctor doctor)
    {
        try
        {
            await doctor.Upgrade.FinalizeAsync();
            http.Response.StatusCode = StatusCodes.Status204NoContent;
        }
        catch (CommandRefusedException e)
        {
            throw new RefusedRequestException(StatusCodes.Status409Conflict, e.Message);
        }
    }
}
