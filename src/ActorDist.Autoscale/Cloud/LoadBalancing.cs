namespace ActorDist.Autoscale.Cloud;

/// <summary>A server's load balancer settings, fixed by the launch configuration when the server is created.</summary>
/// <param name="Balancers">The load balancers to attach the server to.</param>
/// <param name="DrainingSeconds">How long to wait for connections to close before removing the server. 0 disables draining.</param>
public sealed record LoadBalancing(IReadOnlyList<LoadBalancer> Balancers, int DrainingSeconds)
{
    /// <summary>The maximum number of load balancers in a launch configuration.</summary>
    public const int MaxBalancers = 5;

    /// <summary>The maximum length of a load balancer ID. IDs consist of letters, digits, dots, hyphens and underscores.</summary>
    public const int MaxId = 36;

    /// <summary>The minimum draining timeout in seconds, if draining is enabled.</summary>
    public const int MinDrainingSeconds = 30;

    /// <summary>The maximum draining timeout in seconds.</summary>
    public const int MaxDrainingSeconds = 3600;

    /// <summary>No load balancers.</summary>
    public static LoadBalancing None { get; } = new([], 0);

    /// <summary>Whether the string is a valid load balancer ID.</summary>
    public static bool IsId(string id) =>
        id.Length is > 0 and <= MaxId && id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_');
}

/// <summary>A load balancer to attach a server to.</summary>
/// <param name="Id">The load balancer's ID in the cloud.</param>
/// <param name="Port">The server's port, 1 to 65535.</param>
public sealed record LoadBalancer(string Id, int Port);

/// <summary>A server's entry in a load balancer.</summary>
/// <param name="Balancer">The load balancer's ID.</param>
/// <param name="Port">The server port that receives the connections.</param>
/// <param name="IsDraining">Whether the node keeps its connections but gets no new ones.</param>
/// <param name="ChangedMs">The time of the last state change on the cloud's clock, in Unix milliseconds.</param>
/// <param name="Connections">The number of open connections.</param>
public sealed record BalancerNode(string Balancer, int Port, bool IsDraining, long ChangedMs, int Connections);
