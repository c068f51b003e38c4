namespace ActorDist.Autoscale.Cloud;

/// <summary>A server in a cloud listing.</summary>
/// <param name="Id">The ID that the cloud assigned. IDs are never reused.</param>
/// <param name="Status">The server's status.</param>
/// <param name="Token">The client token of the create call.</param>
/// <param name="CreatedMs">The creation time on the cloud's clock, in Unix milliseconds.</param>
/// <param name="LaunchVersion">The version of the server's launch configuration, or 0 if its label has none.</param>
public sealed record CloudServer(string Id, ServerStatus Status, string Token, long CreatedMs, long LaunchVersion)
{
    /// <summary>The group that the server is tagged with, as <c>TENANT/ID</c>.</summary>
    internal string Group { get; init; } = "";

    /// <summary>The cluster that owns the server, or null if none has marked it.</summary>
    internal OwnerMark? Owner { get; init; }

    /// <summary>The server's display name.</summary>
    internal string Name { get; init; } = "";

    /// <summary>The cloud's fault message for the server, or an empty string.</summary>
    public string Fault { get; init; } = "";

    /// <summary>The load balancers that the server should be attached to.</summary>
    public LoadBalancing Balancing { get; init; } = LoadBalancing.None;

    /// <summary>The server's load balancer nodes. A deleted server stays in listings until they are removed.</summary>
    public IReadOnlyList<BalancerNode> Nodes { get; init; } = [];

    /// <summary>
    /// True if the cloud can neither return the server nor confirm its deletion. The other fields hold the last known values.
    /// </summary>
    internal bool IsUnreachable { get; init; }

    /// <summary>The configured load balancers that lack an enabled node for this server on the right port.</summary>
    public IEnumerable<LoadBalancer> Unserved => Balancing.Balancers.Where(balancer => !Nodes.Any(node =>
        !node.IsDraining && node.Port == balancer.Port && string.Equals(node.Balancer, balancer.Id, StringComparison.Ordinal)));
}

/// <summary>A request to create a server.</summary>
/// <param name="Token">The client token (idempotency key). Requests with the same token create only one server.</param>
/// <param name="Name">The server's display name.</param>
/// <param name="LaunchVersion">The version of the launch configuration.</param>
/// <param name="Launch">The launch configuration as JSON.</param>
public sealed record ServerOrder(string Token, string Name, long LaunchVersion, string Launch)
{
    /// <summary>The load balancers that the server should be attached to.</summary>
    public LoadBalancing Balancing { get; init; } = LoadBalancing.None;
}
