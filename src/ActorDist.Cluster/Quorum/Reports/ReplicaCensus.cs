using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Quorum.Reports;

/// <summary>Counts the reachable replicas of the registers and the quorum store, according to the local failure detector.</summary>
internal sealed class ReplicaCensus(ActorSystem system, ReplicaEngine registers, QuorumActors quorum, NodeDirectory directory) : IReplicaCensus
{
    private readonly ReachableNodes _nodes = new(Akka.Cluster.Cluster.Get(system), directory);

    /// <inheritdoc/>
    public IReadOnlyList<ReplicaCount> Count()
    {
        var reachable = _nodes.Serving();
        var (configuration, ring) = (registers.Replica?.Configuration ?? Configuration.None, quorum.Ring.Members);
        return
        [
            CountOf("registers", configuration.Members, member => reachable.ContainsKey(member.Id)),
            CountOf("quorum store", ring, member => member.Id == quorum.Self.Id || quorum.IsReachable(member.Id)),
        ];

        ReplicaCount CountOf(string store, IReadOnlyCollection<Core.Consensus.Member> members, Func<Core.Consensus.Member, bool> answers) =>
            new(store, members.Count, [.. members.Where(member => !answers(member)).Select(Describe)]);

        string Describe(Core.Consensus.Member member) => reachable.Values.Any(node => string.Equals(node.Name, member.Name, StringComparison.Ordinal))
            ? $"{member.Name} is up on another disk, which is not in the replica set (run 'replicas replace -o {member.Name}')"
            : $"{member.Name} does not answer";
    }
}
