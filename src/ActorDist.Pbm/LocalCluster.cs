using System.Net;
using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>The nodes that pbm tries if no address is given.</summary>
/// <param name="DefaultAddress">Used only if no cluster is recorded. Otherwise it could belong to another cluster.</param>
/// <param name="Home">The folder in which <c>cluster.sh</c> keeps <c>cluster.json</c>.</param>
internal sealed record LocalCluster(NodeAddress DefaultAddress, string Home)
{
    private const string HowToStart = "Start a local cluster with './scripts/cluster.sh up', or with 'lab cluster up' if it is installed.";

    /// <inheritdoc cref="DefaultHome.Elsewhere"/>
    public string[] Elsewhere { get; init; } = [];

    private string SpecFile => Path.GetFullPath(Path.Combine(Elsewhere is [var only] ? only : Home, "cluster.json"));

    public static LocalCluster FromEnvironment() =>
        new(new NodeAddress("127.0.0.1", NodeAddress.UsualPort), DefaultHome.ForNewCluster) { Elsewhere = DefaultHome.Elsewhere() };

    /// <summary>Connects to the first node that answers. Only the greeting is repeated: no command has been sent yet.</summary>
    /// <exception cref="CannotConnectException">No node answered, or one rejected the client.</exception>
    public async Task<PbmConnection> ConnectAsync(
        Func<NodeAddress, CancellationToken, Task<PbmConnection>> open, TextWriter errors, CancellationToken cancel)
    {
        Announce(errors);
        if (!File.Exists(SpecFile))
            return await OpenDefaultAsync(address => open(address, cancel));

        var failures = new List<string>();
        var nodes = Array.FindAll(ReadNodes(failures), node => node is { IsLoopback: true, Pbm.Port: > 0 });
        var first = new FirstConnection(open);
        if (await first.OpenAsync(nodes.Select(node => node.Pbm), cancel) is { } connection)
        {
            if (connection.Address != nodes[0].Pbm)
            {
                errors.WriteLine($"note: {nodes[0].Pbm} does not answer; using {connection.Hello.Node} at {connection.Address}");
                connection.InsteadOf = nodes[0].Name ?? nodes[0].Pbm.ToString();
            }

            return connection;
        }

        failures.AddRange(nodes.Select(node => node == nodes[0] ? first.Failures[node.Pbm] : $"(also tried {node.Pbm})"));
        failures.Add($"No node in {SpecFile} answers. {HowToStart} For another cluster, pass its address, such as {DefaultAddress}.");
        throw new CannotConnectException(string.Join(' ', failures));
    }

    /// <summary>Names the cluster if it was found in another folder.</summary>
    /// <exception cref="CannotConnectException">Several were found.</exception>
    public void Announce(TextWriter errors)
    {
        if (Elsewhere.Length > 1)
            throw new CannotConnectException(DefaultHome.Ambiguous(Elsewhere));
        if (Elsewhere is [var folder])
            errors.WriteLine($"note: using the cluster in {folder}");
    }

    /// <summary>Whether a cluster in another folder has a node of that name.</summary>
    public bool IsElsewhere(string name) => Array.Exists(Elsewhere, home => new LocalCluster(DefaultAddress, home).Find(name) is not null);

    public bool Has(NodeAddress address) => Array.Exists(ReadNodes([]), node => node.Pbm == address);

    /// <summary>The node of that name, or null.</summary>
    public Node? Find(string name) => Array.Find(ReadNodes([]), node => node.IsLoopback && string.Equals(node.Name, name, StringComparison.Ordinal));

    private async Task<PbmConnection> OpenDefaultAsync(Func<NodeAddress, Task<PbmConnection>> open)
    {
        try
        {
            return await open(DefaultAddress);
        }
        catch (CannotConnectException e) when (!e.IsRefusal)
        {
            throw new CannotConnectException($"{e.Message} {HowToStart}");
        }
    }

    private Node[] ReadNodes(List<string> failures)
    {
        if (!File.Exists(SpecFile))
            return [];
        try
        {
            using var cluster = JsonDocument.Parse(File.ReadAllText(SpecFile));
            return [.. cluster.RootElement.GetProperty("nodes").EnumerateArray().Select(node => new Node(
                node.TryGetProperty("name", out var name) ? name.GetString() : null,
                new NodeAddress(node.TryGetProperty("host", out var host) ? host.ToString() : DefaultAddress.Host, node.GetProperty("pbmPort").GetUInt16()),
                node.TryGetProperty("port", out var port) ? port.GetUInt16() : 0))];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException
            or JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            failures.Add($"cannot read the list of nodes: {e.Message}");
            return [];
        }
    }

    public sealed record Node(string? Name, NodeAddress Pbm, int RemotingPort)
    {
        /// <summary>The greeting carries the token, so a file in the working directory must not send it to another machine.</summary>
        public bool IsLoopback => IPAddress.TryParse(Pbm.Host, out var host) && IPAddress.IsLoopback(host);
    }
}
