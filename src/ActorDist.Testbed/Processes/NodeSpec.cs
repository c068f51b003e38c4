using System.Globalization;
using System.Text.Json.Serialization;

namespace ActorDist.Testbed.Processes;

/// <summary>Where a node listens; all its ports are on loopback addresses.</summary>
/// <param name="Name">n1, n2 ...</param>
/// <param name="Port">Akka remoting.</param>
/// <param name="HttpPort">HTTP.</param>
/// <param name="Http2Port">HTTP/2.</param>
/// <param name="PbmPort">The command host.</param>
internal sealed record NodeSpec(string Name, int Port, int HttpPort, int Http2Port, int PbmPort)
{
    /// <summary>The default listen address, for a node without its own network namespace.</summary>
    public const string Loopback = "127.0.0.1";

    /// <summary>The most nodes that one machine is asked to run.</summary>
    public const int MaxNodes = 25;

    /// <summary>The node's clock skew, such as 250ms or -5s, or null for none.</summary>
    public string? ClockSkew { get; init; }

    /// <summary>HOCON settings of this node over the cluster's, each <c>path=value</c>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>The address that it listens on.</summary>
    public string Host { get; init; } = Loopback;

    /// <summary>The address that peers connect to, if a proxy is in front of the node.</summary>
    public string? PublicHost { get; init; }

    /// <summary>Whether it uses TLS and a token from <see cref="LabCredentials"/>.</summary>
    public bool Tls { get; init; }

    /// <summary>The node's network namespace, or null to inherit the parent's.</summary>
    public string? Namespace { get; init; }

    /// <summary>The executable of another product version, or null for the current one.</summary>
    public string? Program { get; init; }

    /// <summary>
    /// The HTTP port of a user's application, or null for an ActorDist node. The lab's agent in that process then serves
    /// <see cref="HttpPort"/>, and <see cref="Http2Port"/> is 0.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? AppPort { get; init; }

    /// <summary>The application's further ports by name, or null for an ActorDist node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, int>? NamedPorts { get; init; }

    /// <summary>The base of the application's own routes, or null for an ActorDist node.</summary>
    [JsonIgnore]
    public Uri? AppHttp => AppPort is { } port ? new Uri($"http://{Host}:{port}/") : null;

    /// <summary>The remoting address as HOST:PORT, which others name as a seed.</summary>
    [JsonIgnore]
    public string Address => $"{PublicHost ?? Host}:{Port}";

    /// <summary>The base of the node's HTTP routes.</summary>
    [JsonIgnore]
    public Uri Http => new($"{Scheme}://{Host}:{HttpPort}/");

    /// <summary>The base of the same routes over HTTP/2.</summary>
    [JsonIgnore]
    public Uri Http2 => new($"{Scheme}://{Host}:{Http2Port}/");

    /// <summary>The node's number: 3 for n3.</summary>
    [JsonIgnore]
    public int Number => NumberOf(Name);

    /// <summary>All its listening ports.</summary>
    [JsonIgnore]
    public IReadOnlyList<int> Ports => [Port, HttpPort, AppPort ?? Http2Port, PbmPort, .. NamedPorts?.Values ?? []];

    private string Scheme => Tls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;

    /// <summary>The number in a node's name.</summary>
    /// <exception cref="ClusterException">The name is not of the form n1, n2 ... n25.</exception>
    public static int NumberOf(string name) =>
        name is ['n', >= '1' and <= '9', ..]
        && int.TryParse(name.AsSpan(1), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= MaxNodes
            ? number
            : throw new ClusterException($"'{name}' is not a node's name; those are n1 to n{MaxNodes}.");

    /// <summary>The documented ports of node number i: remoting 4052+i, HTTP 8080+i, HTTP/2 9080+i, commands 9109+i.</summary>
    public static NodeSpec WithDefaultPorts(int number) => new($"n{number}", 4052 + number, 8080 + number, 9080 + number, 9109 + number);

    /// <summary>Creates a node spec with ports that are currently free.</summary>
    public static NodeSpec WithFreePorts(int number) =>
        new($"n{number}", FreePorts.Next(), FreePorts.Next(), FreePorts.Next(), FreePorts.Next());

    /// <summary>
    /// The same ports for an application. It gets the HTTP port that users know, and the agent gets the other one. pbm moves away from
    /// 9110, which is also the default of Petabridge.Cmd.
    /// </summary>
    public NodeSpec ForApplication() => this with
    {
        AppPort = HttpPort,
        HttpPort = Http2Port,
        Http2Port = 0,
        PbmPort = PbmPort == WithDefaultPorts(Number).PbmPort ? 9119 + Number : PbmPort,
    };
}
