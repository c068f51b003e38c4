using System.Globalization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Links;

/// <summary>
/// Gives each node a network namespace, bridged in the lab's own namespace (<see cref="OwnNamespace"/>). iptables drops packets at the
/// receiver, so the sender gets no error, as on a real network. Nodes use 127.1.0.0/24 because they listen without TLS only on loopback
/// addresses. <c>route_localnet</c> makes those routable.
/// </summary>
internal sealed class NamespaceLinks : ILinks, IAsyncDisposable
{
    /// <summary>The error message for a slow-link fault.</summary>
    internal const string NoSlowLinks = "iptables can cut links but cannot slow them. Use --world processes";

    /// <summary>The address at which nodes reach services in the lab's namespace.</summary>
    internal const string LabHost = "127.1.0.254";

    internal const string Bridge = "actordist0";

    private const string BridgeAddress = LabHost + "/24";
    private readonly List<string> _nodes = [];
    private readonly List<string> _made = [];
    private readonly string _prefix = $"actordist-{Environment.ProcessId}-";

    private NamespaceLinks()
    {
    }

    /// <summary>Creates the bridge and a namespace for each node.</summary>
    /// <exception cref="ClusterException">The process lacks privileges, or ip or iptables is missing.</exception>
    public static async Task<NamespaceLinks> CreateAsync(IEnumerable<NodeSpec> nodes, CancellationToken cancellation)
    {
        var links = new NamespaceLinks();
        try
        {
            await links.RunAsync("ip link set lo up", cancellation);
            await links.LocalNetAsync("", cancellation);
            // Without an address of its own, a bridge takes another one whenever its ports change.
            await links.RunAsync($"ip link add {Bridge} address 02:00:00:00:00:01 type bridge", cancellation);
            await links.RunAsync($"ip addr add {BridgeAddress} dev {Bridge}", cancellation);
            await links.RunAsync($"ip link set {Bridge} up", cancellation);
            foreach (var node in nodes)
                await links.AddAsync(node, cancellation);
            return links;
        }
        catch
        {
            await links.DisposeAsync();
            throw;
        }
    }

    /// <summary>The bridge's end of a node's cable.</summary>
    public static string PortOf(string node) => $"actordist-{node}";

    /// <summary>A copy of the spec with the node's namespace and its address there.</summary>
    public NodeSpec Inside(NodeSpec node) => node with { Host = AddressOf(node), Namespace = NameOf(node.Name) };

    /// <inheritdoc/>
    public async Task BreakAsync(LinkFault fault, CancellationToken cancellation)
    {
        if (fault is LinkFault.Slow)
            throw new ClusterException(NoSlowLinks);
        foreach (var (from, to) in fault.On(_nodes))
        {
            await RunAsync(
                $"ip netns exec {NameOf(to)} iptables -w -A INPUT -s {AddressOf(from)} -j DROP", cancellation);
        }
    }

    /// <inheritdoc/>
    public async Task<string?> HealAsync(CancellationToken cancellation)
    {
        var lost = await LookAsync(cancellation);
        foreach (var name in _made)
            await RunAsync($"ip netns exec {name} iptables -w -F INPUT", cancellation);
        return lost;
    }

    /// <inheritdoc/>
    public async Task<string?> LookAsync(CancellationToken cancellation)
    {
        var lost = 0L;
        foreach (var name in _made)
        {
            lost += (await RunAsync($"ip netns exec {name} iptables -w -L INPUT -v -x -n", cancellation)).Split('\n')
                .Where(line => line.Contains(" DROP ", StringComparison.Ordinal) && line.Contains("127.1.0.", StringComparison.Ordinal))
                .Sum(line => long.Parse(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[0], CultureInfo.InvariantCulture));
        }

        return lost == 0 ? null : $"{lost} packets were dropped";
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        // Delete only the nodes' namespaces. The kernel removes the bridge together with the lab's own.
        foreach (var name in _made)
            await RunAsync($"ip netns del {name}", CancellationToken.None);
        _made.Clear();
    }

    private static string AddressOf(NodeSpec node) => AddressOf(node.Name);

    private static string AddressOf(string node) => $"127.1.0.{NodeSpec.NumberOf(node)}";

    private string NameOf(string node) => _prefix + node;

    private async Task AddAsync(NodeSpec node, CancellationToken cancellation)
    {
        var name = NameOf(node.Name);
        var port = PortOf(node.Name);
        await RunAsync($"ip netns add {name}", cancellation);
        _made.Add(name);
        _nodes.Add(node.Name);
        await RunAsync($"ip link add {port} type veth peer name eth0 netns {name}", cancellation);
        await RunAsync($"ip link set {port} master {Bridge} up", cancellation);
        var inside = $"ip netns exec {name} ";
        await RunAsync($"{inside}ip link set lo up", cancellation);
        await LocalNetAsync(inside, cancellation);
        await RunAsync($"{inside}ip addr add {AddressOf(node)}/24 dev eth0", cancellation);
        await RunAsync($"{inside}ip link set eth0 up", cancellation);
        // Verify that iptables works before any node starts.
        await RunAsync($"{inside}iptables -w -L INPUT -n", cancellation);
    }

    /// <summary>Restricts the loopback device to one address, so that the rest of 127.0.0.0/8 can be routed.</summary>
    private async Task LocalNetAsync(string inside, CancellationToken cancellation)
    {
        await RunAsync($"{inside}ip addr flush dev lo", cancellation);
        await RunAsync($"{inside}ip addr add {NodeSpec.Loopback}/32 dev lo", cancellation);
        await RunAsync($"{inside}sysctl -qw net.ipv4.conf.all.route_localnet=1", cancellation);
    }

    private async Task<string> RunAsync(string command, CancellationToken cancellation)
    {
        try
        {
            return await Tool.RunAsync(cancellation, command.Split(' '));
        }
        catch (ClusterException e)
        {
            throw new ClusterException(
                $"Could not create the network namespaces: {e.Message}. This requires root, ip (Debian: iproute2) and iptables.", e);
        }
    }
}
