using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using Akka.Actor;
using Akka.Cluster;
using Member = ActorDist.Core.Consensus.Member;

namespace ActorDist.Cluster.Health;

/// <summary>Applies <see cref="RestartRules"/> to this node. It sends no messages.</summary>
internal sealed class RestartHealth(Member self, ActorSystem system, NodeDirectory directory, IReplicas replicas, RepairHealth repair)
{
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private volatile bool _hasCaughtUp;

    /// <summary>Why this node has not caught up since its start, or null. The node must already know the replica set.</summary>
    public string? WhyBehind()
    {
        // A change of the replica set restarts the comparison on every node at once. That must not take them all out of service.
        if (_hasCaughtUp)
            return null;

        var reason = RestartRules.WhyBehind(self, replicas.View.Configuration, repair.Status);
        if (reason is null)
            _hasCaughtUp = true;
        return reason;
    }

    public StopVerdict CheckStop()
    {
        var leaving = _cluster.State.Members
            .Where(member => member.Status is MemberStatus.Leaving or MemberStatus.Exiting)
            .Select(member => member.Address)
            .ToHashSet();
        var running = new ReachableNodes(_cluster, directory).Serving()
            .Where(node => !leaving.Contains(Address.Parse(node.Value.Address)))
            .Select(node => node.Key)
            .ToHashSet();
        return RestartRules.CheckStop(self, replicas.View.Configuration, running);
    }
}
