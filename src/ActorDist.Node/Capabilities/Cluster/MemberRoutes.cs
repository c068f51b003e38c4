using ActorDist.Cluster.Membership;
using ActorDist.Management.Membership;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The routes that show, remove or down one member, modelled on Akka.Management.</summary>
internal static class MemberRoutes
{
    /// <summary>Maps /cluster/members/{address}. The parameter is a URL-encoded Akka address or a node name.</summary>
    public static void MapMemberRoutes(this IEndpointRouteBuilder routes)
    {
        const string Route = "/cluster/members/{address}";
        routes.MapGet(Route, Serve(ShowAsync))
            .WithMetadata(new RouteDescription(
                "cluster", "Returns a member by address or name.")
            { Answer = typeof(NodeJson.MemberBody), Refusals = [404] });
        routes.MapDelete(Route, Serve((http, system) => ChangeAsync(http, system, "leave")))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "cluster", "Makes the member leave the cluster gracefully.", RouteInput.IdempotencyKey)
            { Answer = typeof(NodeJson.MemberChangeBody), Status = 202, Refusals = [404] });
        routes.MapPut(Route, Serve((http, system) => ChangeAsync(http, system, http.Request.Query["operation"].ToString().ToLowerInvariant())))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "cluster", "Makes the member leave, or downs it if it is unreachable.",
                RouteInput.Query("operation", "The operation to apply to the member.", "leave", "down"),
                RouteInput.Switch("force", "Downs the member even if it is reachable."),
                RouteInput.IdempotencyKey)
            {
                Answer = typeof(NodeJson.MemberChangeBody),
                Status = 202,
                Refusals = [404, 409],
            });

        RequestDelegate Serve(Func<HttpContext, ActorSystem, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static Task ShowAsync(HttpContext http, ActorSystem system)
    {
        var (_, member) = Find(http, system);
        var address = member.Address.ToString();
        return NodeJson.WriteAsync(http, StatusCodes.Status200OK, ClusterRoutes.BodyOf(
            member,
            http.RequestServices.GetRequiredService<NodeDirectory>().Nodes
                .FirstOrDefault(node => string.Equals(node.Address, address, StringComparison.Ordinal))));
    }

    private static Task ChangeAsync(HttpContext http, ActorSystem system, string operation)
    {
        var (state, member) = Find(http, system);
        var cluster = Akka.Cluster.Cluster.Get(system);
        var insists = QuerySwitch.Of(http.Request.Query["force"])
            ?? throw RefusedRequestException.BadRequest($"force must be true or false; it is '{http.Request.Query["force"]}'.");
        switch (operation)
        {
            case "leave":
                cluster.Leave(member.Address);
                break;
            case "down" when Downing.Refusal(state, member.Address, insists) is { } refusal:
                throw new RefusedRequestException(StatusCodes.Status409Conflict, $"{refusal} (force=true).");
            case "down":
                Downing.Down(cluster, member.Address);
                break;
            default:
                throw RefusedRequestException.BadRequest($"operation must be leave or down; it is '{operation}'.");
        }

        return NodeJson.WriteAsync(
            http, StatusCodes.Status202Accepted, new NodeJson.MemberChangeBody(member.Address.ToString(), NodeDirectory.NameOf(member), operation));
    }

    private static (ClusterEvent.CurrentClusterState State, Member Member) Find(HttpContext http, ActorSystem system)
    {
        var wanted = Uri.UnescapeDataString((string)http.Request.RouteValues["address"]!);
        var state = Akka.Cluster.Cluster.Get(system).State;
        var member = state.Members.FirstOrDefault(member =>
            string.Equals(NodeDirectory.NameOf(member), wanted, StringComparison.Ordinal)
            || string.Equals(member.Address.ToString(), wanted, StringComparison.Ordinal));
        return member is not null
            ? (state, member)
            : throw new RefusedRequestException(
                StatusCodes.Status404NotFound, $"'{wanted}' is not a member. See /cluster/members for the list.");
    }
}
