using ActorDist.Client;

namespace ActorDist.Testbed.Clients;

/// <summary>A node's routes of scaling groups, for one tenant.</summary>
/// <param name="node">The base of the node's routes.</param>
/// <param name="tenant">Whose groups.</param>
internal sealed class GroupClient(Uri node, string tenant)
{
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(3);

    private readonly Uri _groups = new(node, $"v1.0/{tenant}/groups");

    /// <summary>Creates a group without servers, with policies that add or remove so many.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="most">The most servers that it may have.</param>
    /// <param name="changes">One policy each.</param>
    /// <param name="key">The same again names the same group.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <exception cref="HttpRequestException">The node did not answer in time, or refused.</exception>
    public async Task<GroupHandle> CreateAsync(
        string name, int most, IReadOnlyList<int> changes, string key, CancellationToken cancellation)
    {
        var created = (await PostAsync(_groups, NodeHttp.Json(Definition(name, most, changes)), key, ChangeTimeout, cancellation)).Read<CreatedBody>(_groups).Group;
        return new GroupHandle(tenant, created.Id, name, created.ScalingPolicies.ToDictionary(policy => policy.Change, policy => policy.Id));
    }

    /// <summary>What <see cref="CreateAsync"/> sends.</summary>
    public static object Definition(string name, int most, IReadOnlyList<int> changes) => new
    {
        GroupConfiguration = new { Name = name, Cooldown = 0, MinEntities = 0, MaxEntities = most, Metadata = new { } },
        LaunchConfiguration = new { Type = "launch_server", Args = new { Server = new { FlavorRef = "small", ImageRef = "base" } } },
        ScalingPolicies = changes.Select(change => new { Name = $"by {change:+0;-0}", Type = "webhook", Cooldown = 0, Change = change }),
    };

    /// <summary>Asks once for a policy to be executed.</summary>
    public async Task<SubmitReply> ExecuteAsync(GroupHandle group, int change, string key, TimeSpan timeout, CancellationToken cancellation) =>
        SubmitReply.Of(await PostAsync(new Uri($"{_groups}/{group.Id}/policies/{group.Policies[change]}/execute"), body: null, key, timeout, cancellation));

    /// <summary>What a group has and should have, as a majority of the replicas has it.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time, or there is no such group.</exception>
    public async Task<GroupStateView> StateAsync(GroupHandle group, CancellationToken cancellation) =>
        (await NodeHttp.GetAsync<StateBody>(new Uri($"{_groups}/{group.Id}/state"), ReadTimeout, cancellation)).Group;

    /// <summary>Whether the group's owner has ended all that was asked: no server is created or deleted any more.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time, or there is no such group.</exception>
    public async Task<bool> IsConvergedAsync(GroupHandle group, CancellationToken cancellation) =>
        !(await NodeHttp.GetAsync<ExplainBody>(new Uri($"{_groups}/{group.Id}/explain"), ReadTimeout, cancellation)).Dirty;

    private static Task<Reply> PostAsync(Uri at, HttpContent? body, string key, TimeSpan timeout, CancellationToken cancellation) =>
        NodeHttp.SendAsync(HttpMethod.Post, at, body, timeout, cancellation, ("Idempotency-Key", key));

    private sealed record CreatedBody(CreatedGroup Group);

    private sealed record CreatedGroup(string Id, IReadOnlyList<CreatedPolicy> ScalingPolicies);

    private sealed record CreatedPolicy(string Id, int Change);

    private sealed record StateBody(GroupStateView Group);

    private sealed record ExplainBody(bool Dirty);
}

/// <summary>A group that was created.</summary>
/// <param name="Tenant">Whose.</param>
/// <param name="Id">Its ID.</param>
/// <param name="Name">Its name.</param>
/// <param name="Policies">The IDs of its policies by what they change.</param>
internal sealed record GroupHandle(string Tenant, string Id, string Name, IReadOnlyDictionary<int, string> Policies)
{
    /// <summary>How the cloud's ledger names it.</summary>
    public string Key => $"{Tenant}/{Id}";
}

/// <summary>A group as a node returned it. <c>Key</c> is TENANT/ID, as in the cloud's ledger.</summary>
internal sealed record SeenGroup(string Key, GroupStateView State);

/// <summary>What a group has and should have.</summary>
/// <param name="ActiveCapacity">Servers that are up and stay.</param>
/// <param name="DesiredCapacity">How many there should be.</param>
/// <param name="Status">ACTIVE, ERROR or DELETING.</param>
internal sealed record GroupStateView(int ActiveCapacity, int DesiredCapacity, string Status);
