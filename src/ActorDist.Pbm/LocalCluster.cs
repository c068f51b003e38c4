using System.Net;
using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>The nodes that pbm tries if no address is given: the default address, then the nodes that <c>cluster.sh</c> started.</summary>
/// <param name="DefaultAddress">The address to try first.</param>
/// <param name="Home">The folder in which <c>cluster.sh</c> keeps <c>cluster.json</c>.</param>
internal sealed record LocalCluster(NodeAddress DefaultAddress, string Home)
{
    public static LocalCluster FromEnvironment() => new(
        new NodeAddress("127.0.0.1", NodeAddress.UsualPort),
        DefaultHome.Elsewhere() ?? DefaultHome.ForNewCluster);

    /// <summary>Connects to the first node that answers. Only the greeting is repeated: no command has been sent yet.</summary>
    /// <exception cref="CannotConnectException">No node answered, or one rejected the client.</exception>
    public async Task<PbmConnection> ConnectAsync(Func<NodeAddress, Task<PbmConnection>> open, TextWriter errors)
    {
        var failures = new List<string>();
        foreach (var address in Addresses(failures))
        {
            try
            {
                var connection = await open(address);
                if (address != DefaultAddress)
                {
                    errors.WriteLine($"note: {DefaultAddress} does not answer; using {connection.Hello.Node} at {address}");

                    // Record a fallback only if this is not the cluster's first node. With --free-ports, even that node has a non-default
                    // address.
                    if (ReadNodes(failures) is [var first, ..] && first.Pbm != address)
                        connection.InsteadOf = first.Name ?? first.Pbm.ToString();
                }

                return connection;
            }
            catch (CannotConnectException e) when (!e.IsRefusal)
            {
                failures.Add(address == DefaultAddress ? e.Message : $"(also tried {address})");
            }
        }

        throw new CannotConnectException(string.Join(' ', failures));
    }

    public bool Has(NodeAddress address) => Array.Exists(ReadNodes([]), node => node.Pbm == address);

    /// <summary>The node of that name, or null.</summary>
    public Node? Find(string name) => Array.Find(ReadNodes([]), node => node.IsLoopback && string.Equals(node.Name, name, StringComparison.Ordinal));

    /// <summary>Lazy, so that the file is read only if the default address fails.</summary>
    private IEnumerable<NodeAddress> Addresses(List<string> failures)
    {
        yield return DefaultAddress;
        foreach (var node in ReadNodes(failures).Where(node => node.Pbm != DefaultAddress && node.IsLoopback))
            yield return node.Pbm;
    }

    private Node[] ReadNodes(List<string> failures)
    {
        var file = Path.Combine(Home, "cluster.json");
        if (!File.Exists(file))
            return [];
        try
        {
            using var cluster = JsonDocument.Parse(File.ReadAllText(file));
            return [.. cluster.RootElement.GetProperty("nodes").EnumerateArray().Select(node => new Node(
                node.TryGetProperty("name", out var name) ? name.GetString() : null,
                new NodeAddress(node.TryGetProperty("host", out var host) ? host.ToString() : DefaultAddress.Host, node.GetProperty("pbmPort").GetUInt16()),
                node.TryGetProperty("port", out var port) ? port.GetUInt16() : 0))];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException
            or JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            failures.Add($"(cannot read the other nodes from {file}: {e.Message})");
            return [];
        }
    }

    public sealed record Node(string? Name, NodeAddress Pbm, int RemotingPort)
    {
        /// <summary>The greeting carries the token, so a file in the working directory must not send it to another machine.</summary>
        public bool IsLoopback => IPAddress.TryParse(Pbm.Host, out var host) && IPAddress.IsLoopback(host);
    }
}
