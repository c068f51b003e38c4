using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using Akka.Actor;

namespace ActorDist.Autoscale.Requests.Compatibility;

/// <summary>
/// Tells whether every node can finish a request with a <see cref="RequestClaim"/>. A wrong answer cannot execute a request twice.
/// </summary>
internal sealed class UpgradeGate(ActorSystem system, NodeDirectory directory, IReplicas replicas)
{
    private const int Wire = NodeDescription.WireOfRequestBatches;
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);

    public bool IsOpen()
    {
        if (!directory.AllSpeak(Wire))
            return false;

        var knowsEveryMember = directory.Nodes.Count() >= _cluster.State.Members.Count;
        if (!knowsEveryMember)
            return false;
        if (directory.Former.All(node => node.NewestWire >= Wire))
            return true;
        return replicas.View.Configuration.Members.All(replica => !WasOld(replica.Name));
    }

    /// <summary>A replica that is down may come back with the version that it had.</summary>
    private bool WasOld(string name) =>
        directory.Former.Concat(directory.Nodes).LastOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))
            is { NewestWire: < Wire };
}
