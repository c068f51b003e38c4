using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;

namespace ActorDist.Client;

/// <summary>Sends one attempt of a call to one node, and keeps the request and the token away from other clusters.</summary>
/// <remarks>
/// A request names the cluster, and a node of another cluster rejects it. That is not enough if a discovered address may lead to
/// something else, or if the request would show it the token. The client then first asks the address for its cluster.
/// </remarks>
internal sealed class Attempts(ClientOptions options, KnownNodes nodes) : IDisposable
{
    private static readonly TimeSpan IdentityLifetime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SearchTimeout = TimeSpan.FromSeconds(2);

    private readonly Connections _connections = new(options);
    private readonly ConcurrentDictionary<Uri, long> _identifiedAt = new();

    /// <inheritdoc cref="SingleRequests.SendAsync(HttpRequestMessage, TimeSpan, CancellationToken)"/>
    public Task<Reply> SendAsync(Uri node, Call call, TimeSpan timeout, CancellationToken cancellation) =>
        SendAsync(node, call, nodes.ClusterRequiredAt(node), timeout, cancellation);

    /// <inheritdoc cref="SingleRequests.OpenAsync"/>
    public Task<(HttpResponseMessage? Stream, Reply? Reply)> OpenAsync(Uri node, Call call, CancellationToken cancellation) =>
        OpenAsync(node, call, nodes.ClusterRequiredAt(node), cancellation);

    /// <summary>Asks an address whether it can serve, without the token. A discovered address must also show the cluster.</summary>
    public async Task<Reply> ProbeAsync(Uri node, TimeSpan timeout)
    {
        using var request = CreateAnonymousRequest(node, Call.Get("alive?quorum=true"));
        var reply = await _connections.PoolFor(node, Lane.Ordinary).SendAsync(request, timeout, CancellationToken.None);
        if (reply.Silence is not null || nodes.IsGiven(node))
            return reply;

        if (!ShowsOurCluster(reply))
            return NotOurCluster(reply);

        nodes.Admit(node);
        return reply;
    }

    /// <summary>Makes one round trip that needs no quorum. Returns whether the address answered it.</summary>
    public async Task<bool> PingAsync(Uri node, TimeSpan timeout)
    {
        using var request = CreateAnonymousRequest(node, Call.Get("alive"));
        var reply = await _connections.PoolFor(node, Lane.Ordinary).SendAsync(request, timeout, CancellationToken.None);
        return reply.IsDone;
    }

    /// <inheritdoc/>
    public void Dispose() => _connections.Dispose();

    private static HttpRequestMessage CreateAnonymousRequest(Uri node, Call call)
    {
        var request = call.ToRequest(node);

        // The TLS handshake falls back to HTTP/1.1 if the other side has no HTTP/2.
        if (Connections.UsesTls(node))
            request.Version = HttpVersion.Version20;

        return request;
    }

    private static bool RejectsCluster(Reply reply, string? clusterId) =>
        clusterId is not null && reply.Status == (int)HttpStatusCode.MisdirectedRequest;

    private async Task<Reply> SendAsync(Uri node, Call call, string? clusterId, TimeSpan timeout, CancellationToken cancellation)
    {
        if (await CheckIdentityAsync(node, call.Lane, timeout, cancellation) is { } failure)
            return failure;

        using var request = CreateRequest(node, call, clusterId);
        var reply = await _connections.PoolFor(node, call.Lane).SendAsync(request, timeout, cancellation);
        if (!RejectsCluster(reply, clusterId))
            return Receive(node, reply);

        if (await TryFollowAsync(node, reply, call.Lane, cancellation))
            return await SendAsync(node, call, clusterId: null, timeout, cancellation);

        return NotOurCluster(reply);
    }

    private async Task<(HttpResponseMessage? Stream, Reply? Reply)> OpenAsync(
        Uri node, Call call, string? clusterId, CancellationToken cancellation)
    {
        if (await CheckIdentityAsync(node, call.Lane, options.Timeout, cancellation) is { } failure)
            return (null, failure);

        using var request = CreateRequest(node, call, clusterId);
        var opened = await _connections.PoolFor(node, call.Lane).OpenAsync(request, options.Timeout, cancellation);
        if (opened.Reply is not { } reply)
            return opened;

        if (!RejectsCluster(reply, clusterId))
            return (null, Receive(node, reply));

        if (await TryFollowAsync(node, reply, call.Lane, cancellation))
            return await OpenAsync(node, call, clusterId: null, cancellation);

        return (null, NotOurCluster(reply));
    }

    /// <summary>Follows a given address to its new cluster, unless another given address still leads to the old one.</summary>
    private async Task<bool> TryFollowAsync(Uri node, Reply rejection, Lane lane, CancellationToken cancellation)
    {
        if (!nodes.IsGiven(node))
            return false;

        var others = options.Nodes.Where(other => other != node);
        var replies = await Task.WhenAll(others.Select(other => AskForClusterAsync(other, lane, SearchTimeout, cancellation)));

        // A concurrent call may have followed the address already.
        var current = nodes.ClusterId;
        if (!ShowsCurrent(rejection) && replies.Any(ShowsCurrent))
            return false;

        nodes.LearnCluster(node, rejection.ClusterId);
        return true;

        bool ShowsCurrent(Reply reply) => string.Equals(reply.ClusterId, current, StringComparison.Ordinal);
    }

    private async Task<Reply> AskForClusterAsync(Uri node, Lane lane, TimeSpan timeout, CancellationToken cancellation)
    {
        using var request = CreateAnonymousRequest(node, Call.Get("alive"));
        return await _connections.PoolFor(node, lane).SendAsync(request, timeout, cancellation);
    }

    private HttpRequestMessage CreateRequest(Uri node, Call call, string? clusterId)
    {
        var request = CreateAnonymousRequest(node, call);

        // A route that is an absolute URL replaces the node's address.
        TokenExposure.Check(options, request.RequestUri!);
        if (options.Token is { } token)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);

        if (clusterId is not null)
            request.Headers.TryAddWithoutValidation(Reply.ClusterHeader, clusterId);

        return request;
    }

    private Reply Receive(Uri node, Reply reply)
    {
        nodes.LearnCluster(node, reply.ClusterId);
        if (reply.Status == (int)HttpStatusCode.MisdirectedRequest && !nodes.IsGiven(node))
            return NotOurCluster(reply);

        return CouldPassForResult(reply) ? Reply.Foreign(reply.Status) : reply;
    }

    /// <summary>
    /// Whether a reply that no node has sent would tell the program something about its data. A proxy's other rejections, such as 403
    /// or 413, reach the program as they are.
    /// </summary>
    private static bool CouldPassForResult(Reply reply)
    {
        if (reply.ClusterId is not null || reply.Silence is not null)
            return false;

        return reply.Status is < 400 or 404 or 409 or 410 or 412;
    }

    /// <returns>Null if the node may get the request, or else the result of the attempt.</returns>
    private async ValueTask<Reply?> CheckIdentityAsync(Uri node, Lane lane, TimeSpan timeout, CancellationToken cancellation)
    {
        if (!MustIdentify(node))
            return null;

        var reply = await AskForClusterAsync(node, lane, timeout, cancellation);
        if (reply.Silence is not null)
            return Reply.Unsent(reply.Error);

        if (!ShowsOurCluster(reply))
            return NotOurCluster(reply);

        _identifiedAt[node] = Stopwatch.GetTimestamp();
        return null;
    }

    private bool MustIdentify(Uri node)
    {
        if (nodes.IsGiven(node))
            return false;

        var showsToken = options.Token is not null && !Connections.UsesTls(node);
        if (nodes.IsValidHere(node) && !showsToken)
            return false;

        var isFresh = _identifiedAt.TryGetValue(node, out var at) && Stopwatch.GetElapsedTime(at) < IdentityLifetime;
        return !isFresh;
    }

    private bool ShowsOurCluster(Reply reply) =>
        reply.ClusterId is not null && string.Equals(reply.ClusterId, nodes.ClusterId, StringComparison.Ordinal);

    private Reply NotOurCluster(Reply reply)
    {
        var unsent = Reply.Unsent("from here, this address does not lead to the same cluster as the client's other addresses");
        return unsent with { IsFromAnotherCluster = nodes.IsAnotherCluster(reply.ClusterId) };
    }
}
