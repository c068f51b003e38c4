using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Waits for the local replicator to learn the membership. While the node joins, the replicator knows few members or none, and could count
/// itself alone as a majority.
/// </summary>
internal sealed class KnownMembers(ActorSystem system)
{
    /// <summary>The error message if the wait times out.</summary>
    public const string Unknown = "this node has not joined the cluster yet";

    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(20);
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly IActorRef _replicator = DistributedData.Get(system).Replicator;
    private bool _isJoined;

    /// <summary>
    /// Waits until the replicator knows the members, or returns false on timeout. Success is cached, because the replicator then receives
    /// every membership change in order.
    /// </summary>
    public async Task<bool> AreThereAsync(TimeSpan patience, CancellationToken cancellation)
    {
        var deadline = Environment.TickCount64 + (long)patience.TotalMilliseconds;
        while (!Volatile.Read(ref _isJoined))
        {
            var members = _cluster.State.Members;
            if (IsSeenByAll()
                && await CountAsync(patience, cancellation) >= members.Count(IsReplica) + 1)
            {
                Volatile.Write(ref _isJoined, value: true);
            }
            else if (Environment.TickCount64 >= deadline)
            {
                return false;
            }
            else
            {
                await Task.Delay(Glance, cancellation);
            }
        }

        return true;
    }

    /// <summary>Whether this node is Up and all reachable members have seen that. Until then, they ignore its replicator.</summary>
    private bool IsSeenByAll()
    {
        var state = _cluster.State;
        return state.Members.Any(member => member.Status == MemberStatus.Up && member.UniqueAddress.Equals(_cluster.SelfUniqueAddress))
            && state.Members.Where(IsReplica).Except(state.Unreachable).All(member => state.SeenBy.Contains(member.Address));
    }

    /// <summary>Returns the number of nodes that the replicator knows, including this one, or 0 if it does not answer.</summary>
    private async Task<int> CountAsync(TimeSpan patience, CancellationToken cancellation)
    {
        try
        {
            return (await _replicator.Ask<ReplicaCount>(Dsl.GetReplicaCount, patience, cancellation)).N;
        }
        catch (AskTimeoutException)
        {
            return 0;
        }
    }

    private bool IsReplica(Member member) => member.Status == MemberStatus.Up && !member.UniqueAddress.Equals(_cluster.SelfUniqueAddress);
}
