using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Links;

/// <summary>
/// A client for one node's fault switch (/v1/faults/node). Each node is called directly, because a restarted node may still be partitioned
/// and know no peers.
/// </summary>
/// <param name="node">The node.</param>
internal sealed class NodeSwitch(NodeProcess node)
{
    private const string Route = "v1/faults/node";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LookPatience = TimeSpan.FromMilliseconds(500);

    /// <summary>Applies the rules that concern this node's links, and returns its counters.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request or did not answer.</exception>
    public Task<NodeFaultReading> BreakAsync(IReadOnlyList<object> rules, CancellationToken cancellation) =>
        SendAsync(HttpMethod.Post, Route, new { Rules = rules }, cancellation);

    /// <summary>Heals the node's links and returns its counters.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request or did not answer.</exception>
    public Task<NodeFaultReading> HealAsync(CancellationToken cancellation) =>
        SendAsync(HttpMethod.Delete, Route, body: null, cancellation);

    /// <summary>Offsets the clock used by hybrid clocks and last-write-wins, for example by -5s. 0s removes the skew.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request or did not answer.</exception>
    public Task<NodeFaultReading> SkewAsync(string skew, CancellationToken cancellation) =>
        SendAsync(HttpMethod.Put, $"{Route}/clock", new { Skew = skew }, cancellation);

    /// <summary>Reads the node's counters, with a short timeout.</summary>
    /// <exception cref="HttpRequestException">It refused, or did not answer.</exception>
    public Task<NodeFaultReading> LookAsync(CancellationToken cancellation) => SendAsync(HttpMethod.Get, Route, body: null, cancellation, LookPatience);

    private async Task<NodeFaultReading> SendAsync(HttpMethod method, string route, object? body, CancellationToken cancellation, TimeSpan? patience = null)
    {
        var at = new Uri(node.Spec.Http, route);
        return (await NodeHttp.SendAsync(method, at, body is null ? null : NodeHttp.Json(body), patience ?? Patience, cancellation)).Read<NodeFaultReading>(at);
    }
}

/// <summary>A node's clock skew, and its link counters since it started.</summary>
internal sealed record NodeFaultReading(string ClockSkew, IReadOnlyList<LinkFaultReading> Links);

/// <summary>The dropped and delayed frames on one channel of a directed link, as counted by the node <c>SeenBy</c>.</summary>
internal sealed record LinkFaultReading(string From, string To, string SeenBy, string Channel, long Dropped, long Delayed);
