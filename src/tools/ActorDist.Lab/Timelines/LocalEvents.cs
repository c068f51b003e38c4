using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Timelines;

/// <summary>The recent events of one node of an application.</summary>
/// <param name="Last">The sequence number after which the next read continues.</param>
/// <param name="Events">Those of the requested kinds.</param>
internal sealed record LocalEvents(long Last, IReadOnlyList<EventLine> Events)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    /// <summary>Null if the node does not answer.</summary>
    public static async Task<LocalEvents?> ReadAsync(NodeProcess node, string kinds, long after, CancellationToken cancellation)
    {
        var at = new Uri(node.Spec.Http, $"cluster/local-events?kinds={kinds}&after={after}");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
        return reply.IsDone ? reply.Read<LocalEvents>(at) : null;
    }
}
