using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using Akka.Actor;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Tells whether every node can finish a request with a <see cref="RequestClaim"/>. A wrong answer cannot execute a request twice.
/// </summary>
internal sealed class UpgradeGate(ActorSystem system, NodeDirectory directory, IReplicas replicas)
{
    private const int Wire = NodeDescription.WireOfRequestBatches;
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);

    public bool IsOpen() =>
        directory.AllSpeak(Wire)
        && directory.Nodes.Count() >= _cluster.State.Members.Count
        && (directory.Former.All(node => node.NewestWire >= Wire) || replicas.View.Configuration.Members.All(one => !WasOld(one.Name)));

    /// <summary>A replica that is down may come back with the version that it had.</summary>
    private bool WasOld(string name) =>
        directory.Former.Concat(directory.Nodes).LastOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))
            is { NewestWire: < Wire };
}
