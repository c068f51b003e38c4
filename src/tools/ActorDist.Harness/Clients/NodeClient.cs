using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.Harness.Clients;

/// <summary>
/// The tools' client of one node. It sends each data request of ActorDist.Client exactly once, without retries, hedging or a generated
/// idempotency key, and reports it as ok, failed or unknown. The views throw <see cref="HttpRequestException"/> if the node is silent.
/// </summary>
/// <param name="node">The node's base URI.</param>
/// <param name="dataTimeout">Replaces the default timeouts of the stores and recipes.</param>
internal sealed partial class NodeClient(Uri node, TimeSpan? dataTimeout = null)
{
    private const int PageSize = 1000;
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Longer than other reads, because listing needs a quorum read per request.</summary>
    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StoreTimeout = TimeSpan.FromSeconds(10);

    public Uri Address => node;

    /// <summary>The same node with another timeout for the stores and recipes.</summary>
    public NodeClient Within(TimeSpan timeout) => new(node, timeout);

    /// <summary>Whether the node reports that it is ready. False if it does not answer.</summary>
    public async Task<bool> IsReadyAsync(CancellationToken cancellation) => (await AskAsync("ready", ReadTimeout, cancellation)).IsDone;

    /// <summary>The problems listed by the node's readiness check. Empty if it does not answer.</summary>
    public async Task<IReadOnlyList<string>> ReasonsAsync(CancellationToken cancellation) =>
        (await AskAsync("ready", ReadTimeout, cancellation)).Json["reasons"] is JsonArray reasons ? [.. reasons.Select(reason => $"{reason}")] : [];

    /// <summary>The node's lifecycle state, such as awaiting-majority. Null if it does not answer.</summary>
    public async Task<string?> StateAsync(CancellationToken cancellation) =>
        (await AskAsync("ready", ReadTimeout, cancellation)).Text("state");

    /// <summary>The doctor's summary. Null if the node does not answer, or its version has no such route.</summary>
    /// <exception cref="ClusterException">The node rejects the token.</exception>
    public async Task<HealthView?> HealthAsync(CancellationToken cancellation)
    {
        var reply = await AskAsync("v1/health", ReadTimeout, cancellation);
        if (reply.Status == (int)HttpStatusCode.Unauthorized)
            throw LabCredentials.Rejection(node);

        return reply.IsDone ? reply.Read<HealthView>(At("v1/health")) : null;
    }

    /// <summary>The cluster as the node sees it.</summary>
    public Task<MembersView> MembersAsync(CancellationToken cancellation) => GetAsync<MembersView>("cluster/members", cancellation);

    /// <summary>The latest event position of each node that has reported to this one. The request triggers new reports.</summary>
    public async Task<IReadOnlyList<StreamPlace>> EventsAsync(CancellationToken cancellation) =>
        [.. (await GetAsync<Overview>("cluster/overview?peers=unusual", cancellation)).Nodes.Select(each => each.Report)
            .Select(report => new StreamPlace(report.Node, report.Incarnation, report.EventsRecorded))];

    /// <summary>The node's phi values and crash evidence.</summary>
    public Task<PhiView> PhiAsync(CancellationToken cancellation) => GetAsync<PhiView>("cluster/phi", cancellation);

    /// <summary>The replica set, with a report from each node that answered.</summary>
    public Task<ReplicasView> ReplicasAsync(CancellationToken cancellation) => GetAsync<ReplicasView>("v1/replicas", cancellation);

    /// <summary>Changes the replica set and waits for the change to complete.</summary>
    /// <exception cref="HttpRequestException">The change was refused or did not end in time.</exception>
    public async Task ChangeReplicasAsync(
        IReadOnlyList<string> add, IReadOnlyList<string> remove, CancellationToken cancellation)
    {
        var at = At("v1/replicas");
        (await NodeHttp.SendAsync(HttpMethod.Post, at, NodeHttp.Json(new { Add = add, Remove = remove }), ChangeTimeout, cancellation)).Demand(at);
    }

    /// <summary>Where the shards of request IDs live.</summary>
    public Task<ShardsView> ShardsAsync(CancellationToken cancellation) => GetAsync<ShardsView>("cluster/shards/request", cancellation);

    /// <summary>The placement of the converger shards, which reconcile scaling groups.</summary>
    public Task<ShardsView> ConvergersAsync(CancellationToken cancellation) => GetAsync<ShardsView>("cluster/shards/converger", cancellation);

    /// <summary>The groups, with every acknowledged request counted.</summary>
    public async Task<IReadOnlyList<GroupView>> GroupsAsync(CancellationToken cancellation) =>
        (await GetAsync<GroupsView>("v1/groups", ListTimeout, cancellation)).Groups;

    /// <summary>Lists the executed requests whose IDs have a prefix. Every acknowledged request is included.</summary>
    public async Task<IReadOnlyList<ScalingRequest>> EffectsAsync(CancellationToken cancellation, string prefix = "")
    {
        var effects = new List<ScalingRequest>();
        string? after = prefix;
        while (after is not null && after.StartsWith(prefix, StringComparison.Ordinal))
        {
            var page = await GetAsync<EffectsPage>(
                $"v1/requests?limit={PageSize}&after={Uri.EscapeDataString(after)}", ListTimeout, cancellation);
            effects.AddRange(page.Effects.Where(effect => effect.RequestId.StartsWith(prefix, StringComparison.Ordinal)));
            after = page.Next;
        }

        return effects;
    }

    /// <summary>
    /// Whether the owner of a request ID answers a status query. The query executes nothing, so it cannot mask a lost request.
    /// </summary>
    public async Task<bool> OwnerAnswersAsync(string requestId, TimeSpan timeout, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, At($"v1/requests/{Uri.EscapeDataString(requestId)}"));
        // With HTTP/1.1, each timeout closes a connection, and the TLS handshakes of the retries would overload the nodes.
        if (node.Scheme is "https")
            request.Version = HttpVersion.Version20;
        var reply = await NodeHttp.SendAsync(request, timeout, cancellation);
        return reply.Status is 200 or 404;
    }

    /// <summary>The node that owns a request ID, or null if it did not answer. Nothing is executed.</summary>
    public async Task<string?> OwnerAsync(string requestId, TimeSpan timeout, CancellationToken cancellation) =>
        (await AskAsync($"v1/requests/{Uri.EscapeDataString(requestId)}", timeout, cancellation)).Text("owner");

    /// <summary>Reads the group TENANT/NAME or TENANT/ID from a majority of the replicas. Null if it does not exist.</summary>
    public async Task<SeenGroup?> GroupAsync(string group, CancellationToken cancellation)
    {
        var parts = group.Split('/', 2);
        var route = $"v1.0/{parts[0]}/groups/{Uri.EscapeDataString(parts[1])}";
        var reply = await AskAsync(route, ReadTimeout, cancellation);
        if (reply.Status == 404)
            return null;
        var found = reply.Read<ManifestBody>(At(route)).Group;
        return new SeenGroup($"{parts[0]}/{found.Id}", found.State);
    }

    /// <summary>Submits a request once.</summary>
    public async Task<SubmitReply> SubmitAsync(ScalingRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        using var submission = ScalingGroups.Submission(request.RequestId, request.GroupId, request.Change).ToRequest(node);
        var at = submission.RequestUri!;
        var reply = await NodeHttp.SendAsync(submission, timeout, cancellation);
        if (!reply.IsDone)
            return SubmitReply.Of(reply);

        var executor = reply.Read<Executor>(at);
        return SubmitReply.Of(reply) with
        {
            Effect = reply.Read<ScalingRequest>(at),
            Owner = executor.Owner,
            BypassedOwner = executor.BypassedOwner,
        };
    }

    private async Task<Reply> SendAsync(Call call, TimeSpan defaultTimeout, CancellationToken cancellation)
    {
        using var request = call.ToRequest(node);
        return await NodeHttp.SendAsync(request, dataTimeout ?? defaultTimeout, cancellation);
    }

    private Task<Reply> AskAsync(string route, TimeSpan timeout, CancellationToken cancellation) =>
        NodeHttp.SendAsync(HttpMethod.Get, At(route), body: null, timeout, cancellation);

    private Task<T> GetAsync<T>(string route, CancellationToken cancellation) => GetAsync<T>(route, ReadTimeout, cancellation);

    private Task<T> GetAsync<T>(string route, TimeSpan timeout, CancellationToken cancellation) =>
        NodeHttp.GetAsync<T>(At(route), timeout, cancellation);

    private Uri At(string route) => new(node, route);

    private sealed record Executor(string? Owner = null, bool BypassedOwner = false);

    private sealed record ManifestBody(Manifest Group);

    private sealed record Manifest(string Id, GroupStateView State);

    private sealed record Overview(IReadOnlyList<Reported> Nodes);

    private sealed record Reported(NodeReport Report);

    private sealed record NodeReport(string Node, long Incarnation, long EventsRecorded);
}
