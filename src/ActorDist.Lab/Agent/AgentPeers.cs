using ActorDist.Faults.Tested;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Akka.Actor;

namespace ActorDist.Lab.Agent;

/// <summary>The names and ports of the cluster's nodes, including those that are added later. Thread-safe.</summary>
internal sealed class AgentPeers
{
    private readonly Lock _gate = new();
    private readonly ClusterHome _home;
    private volatile IReadOnlyList<NodeSpec> _nodes = [];
    private DateTime _readVersion;

    public AgentPeers(string home, string self)
    {
        _home = new ClusterHome(home);
        Self = _home.Node(self).Spec;
        Refresh();
    }

    public NodeSpec Self { get; }

    /// <summary>Lets the fault transport tell which node is at the other end of a connection.</summary>
    public TestedNames Names { get; } = new();

    public (string Name, int PbmPort)? Find(Address address)
    {
        if (At(address) is null)
            Refresh();
        return At(address) is { } node ? (node.Name, node.PbmPort) : null;
    }

    public void Refresh()
    {
        lock (_gate)
        {
            var version = File.GetLastWriteTimeUtc(_home.SpecFile);
            if (version == _readVersion)
                return;

            _readVersion = version;
            _home.Reload();
            _nodes = [.. _home.Nodes.Select(node => node.Spec)];

            // The transport compares only the host and the port.
            foreach (var node in _nodes)
                Names.Put(node.Name, $"akka.tcp://any@{node.Address}");
        }
    }

    private NodeSpec? At(Address address) =>
        _nodes.FirstOrDefault(node => node.Port == address.Port && string.Equals(node.Host, address.Host, StringComparison.Ordinal));
}
