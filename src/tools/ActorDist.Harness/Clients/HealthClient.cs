using System.Net;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Clients;

/// <summary>Reads /v1/health.</summary>
internal static class HealthClient
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>Null if the node does not answer, or its version has no such route.</returns>
    /// <exception cref="ClusterException">The node rejects the token.</exception>
    public static async Task<HealthView?> ReadAsync(Uri node, CancellationToken cancellation)
    {
        var at = new Uri(node, "v1/health");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
        if (reply.Status == (int)HttpStatusCode.Unauthorized)
            throw LabCredentials.Rejection(node);

        return reply.IsDone ? reply.Read<HealthView>(at) : null;
    }
}
