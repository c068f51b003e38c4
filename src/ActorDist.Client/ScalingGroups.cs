using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Changes the size of scaling groups.</summary>
public sealed class ScalingGroups
{
    private readonly NodeRequests _nodes;

    internal ScalingGroups(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Submits a scaling request. Each request ID executes once.</summary>
    /// <param name="request">Its ID.</param>
    /// <param name="group">The group.</param>
    /// <param name="change">The number of servers to add, or to remove if negative.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="RefusedException">The ID was used for a different request, or the group cannot scale now.</exception>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<SubmitAnswer> SubmitAsync(string request, string group, int change, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(Submission(request, group, change), cancellation);
        return new SubmitAnswer(reply.Expect().IsReplay);
    }

    /// <summary>Changes the desired capacity. Servers are created or deleted afterwards.</summary>
    /// <param name="tenant">The group's tenant.</param>
    /// <param name="group">Its name or ID.</param>
    /// <param name="change">The number of servers to add, or to remove if negative.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="RefusedException">There is no such group, or it cannot scale now.</exception>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task ScaleAsync(string tenant, string group, int change, CancellationToken cancellation = default)
    {
        var route = $"v1.0/{Routes.Segment("tenant", tenant)}/groups/{Routes.Segment("group", group)}/scale";
        var reply = await _nodes.SendAsync(Call.Post(route, new JsonObject { ["change"] = change }), cancellation);
        reply.Expect();
    }

    /// <summary>The request ID serves as the idempotency key.</summary>
    internal static Call Submission(string request, string group, int change)
    {
        var route = $"v1/requests/{Routes.Segment("request", request)}";
        var call = new Call(HttpMethod.Put, route) { Repetition = Repetition.Harmless, RequestId = request };
        return call.WithJson(new JsonObject { ["groupId"] = group, ["change"] = change });
    }
}
