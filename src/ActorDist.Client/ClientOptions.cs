using System.Security.Cryptography.X509Certificates;

namespace ActorDist.Client;

/// <summary>The addresses, credentials and timeouts of a client.</summary>
/// <param name="Nodes">The HTTP addresses of some or all of its nodes, such as https://node1.example:8081.</param>
public sealed record ClientOptions(params IReadOnlyList<Uri> Nodes)
{
    /// <summary>The bearer token, if the nodes require one.</summary>
    public string? Token { get; init; }

    /// <summary>
    /// Whether the token may go to another machine over plain HTTP, for example because a service mesh encrypts the connection. If false,
    /// the client rejects such an address in <see cref="Nodes"/>. It never uses such a discovered address.
    /// </summary>
    public bool AllowsUnencryptedToken { get; init; }

    /// <summary>The cluster's CA certificates. Leave it empty if the system already trusts the CA.</summary>
    public X509Certificate2Collection Authority { get; init; } = [];

    /// <summary>The timeout of one attempt on one node.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a request is retried across nodes. Zero means a single attempt.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Whether the client also uses the addresses that the members advertise, once they have answered a probe. Turn it off if all
    /// requests must pass through <see cref="Nodes"/>, such as a load balancer.
    /// </summary>
    public bool DiscoversMembers { get; init; } = true;

    /// <summary>Reads the options from the environment. See <see cref="ClusterClient.FromEnvironment"/>.</summary>
    /// <exception cref="FormatException">An address is invalid.</exception>
    public static ClientOptions FromEnvironment()
    {
        var nodes = Environment.GetEnvironmentVariable("ACTORDIST_NODES") is { Length: > 0 } text ? text : "http://127.0.0.1:8081";
        var authority = new X509Certificate2Collection();
        if (Environment.GetEnvironmentVariable("ACTORDIST_AUTHORITY") is { Length: > 0 } file)
            authority.ImportFromPemFile(file);
        var addresses = nodes.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return new ClientOptions([.. addresses.Select(Address)])
        {
            Token = Environment.GetEnvironmentVariable("ACTORDIST_TOKEN") is { Length: > 0 } token ? token : null,
            AllowsUnencryptedToken = Environment.GetEnvironmentVariable(TokenExposure.Variable) is "1",
            Authority = authority,
        };
    }

    private static Uri Address(string text) => Uri.TryCreate(text, UriKind.Absolute, out var node) && node.Scheme is "http" or "https"
        ? node
        : throw new FormatException($"ACTORDIST_NODES has '{text}', which is not a URL such as https://node1.example:8081.");
}
