using ActorDist.Client;

namespace ActorDist.Harness.Clients;

/// <summary>An HTTP client for one tenant's scaling groups on a node.</summary>
internal sealed class GroupClient(Uri node, string tenant)
{
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(3);

    private readonly Uri _groups = new(node, $"v1.0/{tenant}/groups");

    /// <summary>Creates an empty scaling group.</summary>
    /// <param name="name">The group's name.</param>
    /// <param name="most">Its maximum number of servers.</param>
    /// <param name="changes">The capacity change of each policy to create.</param>
    /// <param name="key">The idempotency key.</param>
    /// <param name="launch">The <c>args</c> of its launch configuration, or null for a plain server.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <exception cref="HttpRequestException">The request timed out or was rejected.</exception>
    public async Task<GroupHandle> CreateAsync(
        string name, int most, IReadOnlyList<int> changes, string key, object? launch, CancellationToken cancellation)
    {
        var created = (await PostAsync(_groups, NodeHttp.Json(Definition(name, most, changes, launch)), key, ChangeTimeout, cancellation)).Read<CreatedBody>(_groups).Group;
        return new GroupHandle(tenant, created.Id, name, created.ScalingPolicies.ToDictionary(policy => policy.Change, policy => policy.Id));
    }

    /// <summary>Creates an empty scaling group of plain servers.</summary>
    public Task<GroupHandle> CreateAsync(string name, int most, IReadOnlyList<int> changes, string key, CancellationToken cancellation) =>
        CreateAsync(name, most, changes, key, launch: null, cancellation);

    /// <summary>The request body that creates a group.</summary>
    public static object Definition(string name, int most, IReadOnlyList<int> changes, object? launch = null) => new
    {
        GroupConfiguration = new { Name = name, Cooldown = 0, MinEntities = 0, MaxEntities = most, Metadata = new { } },
        LaunchConfiguration = new { Type = "launch_server", Args = launch ?? new { Server = new { FlavorRef = "small", ImageRef = "base" } } },
        ScalingPolicies = changes.Select(change => new { Name = $"by {change:+0;-0}", Type = "webhook", Cooldown = 0, Change = change }),
    };

    /// <summary>The IDs of the tenant's first groups, including those that are being deleted.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(CancellationToken cancellation) =>
        [.. (await NodeHttp.GetAsync<ListBody>(_groups, ChangeTimeout, cancellation)).Groups.Select(group => group.Id)];

    /// <summary>Begins to delete a group with all its servers, unless it is gone already.</summary>
    /// <exception cref="HttpRequestException">The request timed out or was rejected.</exception>
    public async Task DeleteAsync(string id, CancellationToken cancellation)
    {
        var at = new Uri($"{_groups}/{id}?force=true");
        (await NodeHttp.SendAsync(HttpMethod.Delete, at, body: null, ChangeTimeout, cancellation)).Demand(at, 404);
    }

    /// <summary>Executes a policy, without retrying.</summary>
    public async Task<SubmitReply> ExecuteAsync(GroupHandle group, int change, string key, TimeSpan timeout, CancellationToken cancellation) =>
        SubmitReply.Of(await PostAsync(new Uri($"{_groups}/{group.Id}/policies/{group.Policies[change]}/execute"), body: null, key, timeout, cancellation));

    /// <summary>Reads a group's active and desired capacity from a majority of the replicas.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time, or there is no such group.</exception>
    public async Task<GroupStateView> StateAsync(GroupHandle group, CancellationToken cancellation) =>
        (await NodeHttp.GetAsync<StateBody>(new Uri($"{_groups}/{group.Id}/state"), ReadTimeout, cancellation)).Group;

    /// <summary>Whether the group has converged, with no servers left to create or delete.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time, or there is no such group.</exception>
    public async Task<bool> IsConvergedAsync(GroupHandle group, CancellationToken cancellation) =>
        !(await NodeHttp.GetAsync<ExplainBody>(new Uri($"{_groups}/{group.Id}/explain"), ReadTimeout, cancellation)).Dirty;

    private static Task<Reply> PostAsync(Uri at, HttpContent? body, string key, TimeSpan timeout, CancellationToken cancellation) =>
        NodeHttp.SendAsync(HttpMethod.Post, at, body, timeout, cancellation, ("Idempotency-Key", key));

    private sealed record ListBody(IReadOnlyList<ListedGroup> Groups);

    private sealed record ListedGroup(string Id);

    private sealed record CreatedBody(CreatedGroup Group);

    private sealed record CreatedGroup(string Id, IReadOnlyList<CreatedPolicy> ScalingPolicies);

    private sealed record CreatedPolicy(string Id, int Change);

    private sealed record StateBody(GroupStateView Group);

    private sealed record ExplainBody(bool Dirty);
}

/// <summary>A created group, with its policy IDs keyed by capacity change.</summary>
internal sealed record GroupHandle(string Tenant, string Id, string Name, IReadOnlyDictionary<int, string> Policies)
{
    /// <summary>The group's key in the cloud's ledger.</summary>
    public string Key => $"{Tenant}/{Id}";
}

/// <summary>A group as a node returned it. <c>Key</c> is TENANT/ID, as in the cloud's ledger.</summary>
internal sealed record SeenGroup(string Key, GroupStateView State);

/// <summary>A group's capacity and status.</summary>
/// <param name="ActiveCapacity">Running servers that are not being removed.</param>
/// <param name="DesiredCapacity">The target number of servers.</param>
/// <param name="Status">ACTIVE, ERROR or DELETING.</param>
internal sealed record GroupStateView(int ActiveCapacity, int DesiredCapacity, string Status)
{
    /// <summary>Why the group cannot reach its size. Null unless its status is ERROR.</summary>
    public IReadOnlyList<GroupErrorView>? Errors { get; init; }
}

internal sealed record GroupErrorView(string Message);
