using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>
/// Carries injected faults from one actor system of a process to the next. Otherwise a partition would end as soon as the nodes on both
/// ends of a link have lost their membership.
/// </summary>
internal sealed class FaultMemory
{
    private (NodeFaults Links, NodeClock Clock, NodeDirectory Directory)? _previous;

    /// <summary>The nodes that earlier actor systems knew. A heal must reach them too.</summary>
    public IReadOnlyList<NodeDescription> Nodes { get; private set; } = [];

    /// <summary>Call it before the new actor system connects to any peer.</summary>
    public void HandOverTo(NodeFaults links, NodeClock clock, NodeDirectory directory)
    {
        if (_previous is { } previous)
        {
            links.CopyFrom(previous.Links);
            clock.Skew = previous.Clock.Skew;
            var known = previous.Directory.Nodes.Concat(previous.Directory.Former.Reverse()).Concat(Nodes);
            Nodes = [.. known.DistinctBy(node => node.Name, StringComparer.Ordinal).Take(NodeFaults.MaxPeers)];
        }

        _previous = (links, clock, directory);
    }
}
