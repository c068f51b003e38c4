using ActorDist.Faults.Tested;
using Akka.Actor;

namespace ActorDist.Agent;

/// <summary>The names and ports of the cluster's nodes, including those that are added later. Thread-safe.</summary>
internal sealed class AgentPeers
{
    private readonly Lock _gate = new();
    private readonly string _home;
    private volatile IReadOnlyList<ClusterFile.Node> _nodes = [];
    private DateTime _readVersion;

    public AgentPeers(string home, string self)
    {
        _home = home;
        Refresh();
        Self = _nodes.Single(node => string.Equals(node.Name, self, StringComparison.Ordinal));
    }

    public ClusterFile.Node Self { get; }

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
            // The file is missing while the cluster's folder is being deleted.
            var file = new FileInfo(ClusterFile.PathIn(_home));
            if (!file.Exists || file.LastWriteTimeUtc == _readVersion)
                return;

            _readVersion = file.LastWriteTimeUtc;
            _nodes = ClusterFile.Read(_home).Nodes;

            // The transport compares only the host and the port.
            foreach (var node in _nodes)
                Names.Put(node.Name, $"akka.tcp://any@{node.Host}:{node.Port}");
        }
    }

    private ClusterFile.Node? At(Address address) =>
        _nodes.FirstOrDefault(node => node.Port == address.Port && string.Equals(node.Host, address.Host, StringComparison.Ordinal));
}
