using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>
/// An HTTP client for a cluster. If a node fails or falls silent, it tries the next. Writes through consensus carry a
/// generated idempotency key, so the client's own retries apply at most once.
/// </summary>
public sealed class ClusterClient : IDisposable
{
    // Any node gives the same result on these routes. The others are about the receiving node, so they are not hedged.
    private static readonly string[] ConsensusRoutes =
        ["v1/registers", "v1/requests", "v1/groups", "v1/recipes", "v1/transactions", "v1.0/"];
    private static readonly string[] ReplicatedRoutes = ["v1/quorum/", "v1/crdts/", "v1/documents/"];

    private readonly NodeRequests _nodes;

    /// <summary>Creates a client. It connects on the first request.</summary>
    /// <param name="options">The addresses, credentials and timeouts.</param>
    /// <exception cref="ArgumentException">There is no address, or the token would go to another machine unencrypted.</exception>
    public ClusterClient(ClientOptions options)
    {
        _nodes = new NodeRequests(options);
        Registers = new Registers(_nodes);
        Quorum = new QuorumStore(_nodes, new QuorumSettings());
        Locks = new Locks(_nodes);
        Groups = new ScalingGroups(_nodes);
        Transactions = new Transactions(_nodes);
        Objects = new ReplicatedObjects(_nodes);
        Work = new WorkQueues(_nodes);
        Events = new Events(_nodes);
    }

    /// <summary>Linearizable keys.</summary>
    public Registers Registers { get; }

    /// <summary>Keys that need only a quorum of their own replicas. Concurrent writes become siblings.</summary>
    public QuorumStore Quorum { get; }

    /// <summary>Locks, semaphores and elections, with leases.</summary>
    public Locks Locks { get; }

    /// <summary>Scaling groups.</summary>
    public ScalingGroups Groups { get; }

    /// <summary>Atomic operations on several registers.</summary>
    public Transactions Transactions { get; }

    /// <summary>CRDTs, such as counters and sets.</summary>
    public ReplicatedObjects Objects { get; }

    /// <summary>Work queues with at-least-once delivery.</summary>
    public WorkQueues Work { get; }

    /// <summary>The cluster's event stream.</summary>
    public Events Events { get; }

    /// <summary>Sends a GET request to any route. Each node lists its routes at <c>/api</c>.</summary>
    /// <param name="route">Such as <c>cluster/members</c>.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The response, or null for 404.</returns>
    /// <exception cref="RefusedException">The node rejected the request.</exception>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public async Task<JsonObject?> AskAsync(string route, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(CallOf(HttpMethod.Get, route, body: null), cancellation);
        reply.Expect(404);
        return reply.Status == 404 ? null : reply.Json;
    }

    /// <summary>Sends a write to any route, with a generated idempotency key.</summary>
    /// <param name="method">The HTTP method.</param>
    /// <param name="route">Such as <c>v1/recipes/barrier/ready/lift</c>.</param>
    /// <param name="body">The request body, or null.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The response. It is empty if there was no body.</returns>
    /// <exception cref="RefusedException">The node rejected the request.</exception>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<JsonObject> DoAsync(
        HttpMethod method, string route, JsonObject? body = null, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(CallOf(method, route, body), cancellation);
        return reply.Expect().Json;
    }

    /// <summary>Creates a client from <c>ACTORDIST_NODES</c> (comma-separated URLs, by default the local node),
    /// <c>ACTORDIST_TOKEN</c> and <c>ACTORDIST_AUTHORITY</c>, as for pbm.</summary>
    public static ClusterClient FromEnvironment() => new(ClientOptions.FromEnvironment());

    /// <inheritdoc/>
    public void Dispose() => _nodes.Dispose();

    private static Call CallOf(HttpMethod method, string route, JsonObject? body)
    {
        var mayWait = route.Contains("waitMs=", StringComparison.Ordinal)
            || route.Contains("after=", StringComparison.Ordinal)
            || body?["waitMs"] is not null;
        var lane = mayWait ? Lane.LongPoll : Lane.Ordinary;
        var isLocal = route.Contains("=local", StringComparison.OrdinalIgnoreCase);

        var path = route.TrimStart('/');
        var isStoreRead = method == HttpMethod.Get && Array.Exists(ReplicatedRoutes, IsPrefix);
        var mayOverlap = isStoreRead || Array.Exists(ConsensusRoutes, IsPrefix);
        return new Call(method, route) { Lane = lane, IsLocal = isLocal, MayOverlap = mayOverlap }.WithJson(body);

        bool IsPrefix(string prefix) => path.StartsWith(prefix, StringComparison.Ordinal);
    }
}
