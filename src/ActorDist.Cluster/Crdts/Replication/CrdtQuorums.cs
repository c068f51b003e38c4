using ActorDist.Cluster.Registers.Replication;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Translates a level for DistributedData, which counts among the current members. Once dead members are removed, its majority could be
/// one disk of three. So a level above local needs at least as many nodes as a majority of the replica set.
/// </summary>
/// <param name="system">The actor system.</param>
/// <param name="registers">Has the replica set. Null if the node runs CRDTs without registers.</param>
/// <param name="timeout">The timeout of a read or write.</param>
internal sealed class CrdtQuorums(ActorSystem system, ReplicaEngine? registers, TimeSpan timeout)
{
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);

    public IWriteConsistency Writing(CrdtLevel level) => level switch
    {
        CrdtLevel.Local => WriteLocal.Instance,
        _ when FixedCount(level) is { } count => new WriteTo(count, timeout),
        CrdtLevel.Majority => new WriteMajority(timeout),
        _ => new WriteAll(timeout),
    };

    public IReadConsistency Reading(CrdtLevel level) => level switch
    {
        CrdtLevel.Local => ReadLocal.Instance,
        _ when FixedCount(level) is { } count => new ReadFrom(count, timeout),
        CrdtLevel.Majority => new ReadMajority(timeout),
        _ => new ReadAll(timeout),
    };

    /// <summary>The size of a majority of the replica set, or null if counting among the members needs more nodes anyway.</summary>
    private int? FixedCount(CrdtLevel level)
    {
        if (registers?.Replica?.Configuration is not { } replicas)
            return null;
        var majority = (Math.Max(replicas.Old.Count(), replicas.New.Count()) / 2) + 1;
        var members = _cluster.State.Members.Count(member => member.Status is not (MemberStatus.Joining or MemberStatus.WeaklyUp));
        var amongMembers = level == CrdtLevel.All ? members : (members / 2) + 1;
        return majority > 1 && majority >= amongMembers ? majority : null;
    }
}
