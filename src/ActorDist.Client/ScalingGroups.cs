using System.Globalization;
using System.Text;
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
    public async Task SubmitAsync(string request, string group, int change, CancellationToken cancellation = default)
    {
        var body = Encoding.UTF8.GetBytes(new JsonObject { ["groupId"] = group, ["change"] = change }.ToJsonString());
        (await _nodes.SubmitAsync(request, body, cancellation)).Expect();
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
        var body = Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $$"""{"change": {{change}}}"""));
        (await _nodes.SendAsync(HttpMethod.Post, $"v1.0/{Uri.EscapeDataString(tenant)}/groups/{Uri.EscapeDataString(group)}/scale", body, cancellation)).Expect();
    }
}
