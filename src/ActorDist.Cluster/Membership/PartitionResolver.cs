using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Takes the place of Akka's keep-majority strategy, which downs both ends of a broken link. Each losing member has its own timer, so
/// a link that flaps elsewhere does not postpone its removal.
/// </summary>
internal sealed class PartitionResolver(Akka.Cluster.Cluster cluster, TimeSpan stableAfter, TimeProvider time)
{
    private readonly ILoggingAdapter _log = Logging.GetLogger(cluster.System, typeof(PartitionResolver));
    private Dictionary<UniqueAddress, long> _losingSince = [];

    /// <summary>Every node keeps the timers, because it may become the leader.</summary>
    public void Tick()
    {
        var partition = SeenPartition.Of(cluster);
        var now = time.GetTimestamp();
        _losingSince = (partition?.Losers ?? []).ToDictionary(member => member, member => _losingSince.GetValueOrDefault(member, now));
        if (partition is null || !cluster.SelfAddress.Equals(cluster.State.Leader))
            return;

        // A joining node leads only if it reaches no member that is Up. It may take over only with a majority of the replicas.
        if (cluster.SelfMember.Status is MemberStatus.Joining && !partition.CountsOutsiders)
            return;

        // Down this node last, or it might stop before it has told the others.
        var due = _losingSince.Keys.Where(member => time.GetElapsedTime(_losingSince[member], now) >= stableAfter);
        foreach (var member in due.OrderBy(member => member.Equals(cluster.SelfUniqueAddress)))
        {
            _log.Warning("{Partition} The split-brain resolver downs {Member}", partition.Describe(), member.Address);
            cluster.Down(member.Address);
        }
    }
}
