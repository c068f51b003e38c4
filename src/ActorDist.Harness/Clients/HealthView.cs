using System.Net;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Clients;

/// <summary>The answer of /v1/health: the doctor's summary from one node's view.</summary>
internal sealed record HealthView(
    string Node,
    string Status,
    string Message,
    IReadOnlyDictionary<string, string> Services,
    IReadOnlyList<HealthView.Seen> Nodes,
    IReadOnlyList<string> Causes,
    IReadOnlyList<string> Commands,
    IReadOnlyList<string> Notes)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>The node's lifecycle state. Null for an application.</summary>
    public string? State { get; init; }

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

    /// <summary>The members that the node reaches, including itself. Empty until it has joined.</summary>
    public string[] Reaches() => [.. Nodes.Where(node => node.State is not ("unreachable" or "gone" or "waiting" or "unknown")).Select(node => node.Name)];

    public sealed record Seen(string Name, string State, bool IsReplica, bool IsSuspected);
}
