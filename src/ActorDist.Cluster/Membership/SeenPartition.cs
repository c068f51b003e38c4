using ActorDist.Cluster.AkkaBindings;
using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Akka.Cluster;
using Member = Akka.Cluster.Member;

namespace ActorDist.Cluster.Membership;

/// <summary>This node's <see cref="PartitionView"/>, built from its failure detector and the gossip.</summary>
internal sealed class SeenPartition(List<Member> members, int self, PartitionView view)
{
    public bool HasConfirmedLinks => view.ConfirmedLinks.Any();

    public bool ExcludesSelf => !view.Survivors().Contains(self);

    public IEnumerable<UniqueAddress> Losers => view.Losers(self).Select(index => members[index].UniqueAddress);

    /// <summary>Null if no link is broken, or if this node is not a member or is on its way out.</summary>
    public static SeenPartition? Of(Akka.Cluster.Cluster cluster)
    {
        var (own, detector) = (cluster.SelfUniqueAddress, cluster.FailureDetector);
        var gossip = GossipReachability.Of(cluster).ToList();
        if (gossip.Count == 0 && cluster.State.Members.All(member => detector.IsAvailable(member.Address)))
            return null;

        // A leaving member counts as the youngest, so that no member that would stay loses a tie to it.
        var members = cluster.State.Members
            .Where(member => PhaseOf(member) != MemberPhase.Departing || !detector.IsAvailable(member.Address))
            .OrderBy(member => member.Status is MemberStatus.Leaving).ThenBy(member => member, Member.AgeOrdering).ToList();

        // For this node's own links, prefer the local failure detector to the gossip, which lags by seconds. A heartbeat is a round trip,
        // so a reply shows that the link works in both directions.
        var reports = gossip
            .Where(each => each.IsQuarantined || !(each.Observer.Equals(own) || (each.Subject.Equals(own) && IsHeard(each.Observer))))
            .Select(each => (Observer: IndexOf(each.Observer), Subject: IndexOf(each.Subject)))
            .Concat(members.Where(member => !detector.IsAvailable(member.Address))
                .Select(member => (Observer: IndexOf(own), Subject: IndexOf(member.UniqueAddress))))
            .Where(each => each is { Observer: >= 0, Subject: >= 0 } && PhaseOf(members[each.Observer]) != MemberPhase.Departing)
            .ToHashSet();
        if (reports.Count == 0 || IndexOf(own) < 0)
            return null;

        var quorum = ReplicaMembership.Get(cluster.System).ForDowning;
        var byAddress = members.OrderBy(member => member.Address, Member.AddressOrdering).ToList();
        var described = members.ConvertAll(member => new PartitionMember(
            quorum?.LikelyDiskOf(member) ?? default, PhaseOf(member), byAddress.IndexOf(member), IsHeard(member.UniqueAddress),
            IsLeaving: member.Status is MemberStatus.Leaving, IsIntroduced: quorum?.KnowsDiskOf(member) is true));
        return new SeenPartition(members, IndexOf(own), new PartitionView(described, quorum?.Replicas ?? Configuration.None, reports));

        int IndexOf(UniqueAddress address) => members.FindIndex(member => member.UniqueAddress.Equals(address));

        bool IsHeard(UniqueAddress other) =>
            other.Equals(own) || (detector.IsMonitoring(other.Address) && detector.IsAvailable(other.Address));
    }

    /// <inheritdoc cref="PartitionView.ForEarlyStop"/>
    public SeenPartition ForEarlyStop() => new(members, self, view.ForEarlyStop(self));

    /// <summary>The broken links and their consequence, for logs and health reports.</summary>
    public string Describe()
    {
        var survivors = view.Survivors();
        var links = string.Join(", ", view.ConfirmedLinks.Select(link => Names(" and ", link.Observer, link.Subject)));
        var outcome = view.HasReplicaMajority(survivors) ? $"The fully connected replica majority is {Names(", ", survivors)}."
            : survivors.Length > 0 ? $"No replica majority is fully connected. The largest side is {Names(", ", survivors)}."
            : "This node is in no fully connected majority.";
        return links.Length > 0 ? $"There is no connection between {links}. {outcome}" : outcome;
    }

    private static MemberPhase PhaseOf(Member member) => member.Status switch
    {
        MemberStatus.Up or MemberStatus.Leaving => MemberPhase.Up,
        MemberStatus.Joining or MemberStatus.WeaklyUp => MemberPhase.Joining,
        _ => MemberPhase.Departing,
    };

    private string Names(string separator, params int[] group) => string.Join(
        separator,
        group.Select(index => MemberNames.FromRole(members[index]) ?? $"{members[index].Address}").Order(StringComparer.Ordinal));
}
