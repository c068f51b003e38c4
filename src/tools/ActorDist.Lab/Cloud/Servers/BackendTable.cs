using ActorDist.Harness.Cloud;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>
/// Chooses a server for each web request and counts the open requests. One lock covers both, so a draining node that reports no
/// connections never gets another.
/// </summary>
/// <param name="find">Returns a server, or null if it is not active.</param>
internal sealed class BackendTable(Func<string, ServerProcess?> find)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Balancer, string Server), int> _open = [];
    private Dictionary<string, Queue<CloudNode>> _enabled = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Replaces the nodes that get new requests. Load balancer IDs ignore case here, because host names do.</summary>
    public void Enable(IEnumerable<CloudNode> nodes)
    {
        lock (_gate)
        {
            _enabled = nodes.GroupBy(node => node.Balancer, StringComparer.OrdinalIgnoreCase)
                .ToDictionary(balancer => balancer.Key, balancer => new Queue<CloudNode>(balancer), StringComparer.OrdinalIgnoreCase);
        }
    }

    /// <summary>
    /// Opens a request on the next active server, round robin. One that missed its health check is the last resort. Returns null if there
    /// is none.
    /// </summary>
    public (CloudNode Node, ServerProcess Server)? Open(string balancer)
    {
        lock (_gate)
        {
            if (!_enabled.TryGetValue(balancer, out var turns))
                return null;
            return OpenNext(turns, server => server.IsResponsive) ?? OpenNext(turns, _ => true);
        }
    }

    public void Close(CloudNode node)
    {
        lock (_gate)
        {
            if (--_open[(node.Balancer, node.Server)] == 0)
                _open.Remove((node.Balancer, node.Server));
        }
    }

    public int Connections(CloudNode node)
    {
        lock (_gate)
            return _open.GetValueOrDefault((node.Balancer, node.Server));
    }

    private (CloudNode Node, ServerProcess Server)? OpenNext(Queue<CloudNode> turns, Func<ServerProcess, bool> isEligible)
    {
        for (var tried = 0; tried < turns.Count; tried++)
        {
            var node = turns.Dequeue();
            turns.Enqueue(node);
            if (find(node.Server) is { } server && isEligible(server))
            {
                _open[(node.Balancer, node.Server)] = Connections(node) + 1;
                return (node, server);
            }
        }

        return null;
    }
}
