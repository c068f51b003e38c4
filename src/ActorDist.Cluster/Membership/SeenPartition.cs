using ActorDist.Cluster.AkkaBindings;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using Akka.Cluster;
using Member = Akka.Cluster.Member;

namespace ActorDist.Cluster.Membership;

/// <summary>This node's <see cref="PartitionView"/>, built from its failure detector, the gossip and its contacts.</summary>
/// <param name="members">The members, in the order of the view.</param>
/// <param name="outsiders">The replicas that are not members. In the view, they follow the members.</param>
/// <param name="self">This node's index.</param>
/// <param name="view">The rule.</param>
internal sealed class SeenPartition(List<Member> members, List<NodeDescription> outsiders, int self, PartitionView view)
{
    public bool HasConfirmedLinks => view.ConfirmedLinks.Any();

    public bool ExcludesSelf => !view.Survivors().Contains(self);

    /// <inheritdoc cref="PartitionView.CountsOutsiders"/>
    public bool CountsOutsiders => view.CountsOutsiders;

    public IEnumerable<UniqueAddress> Losers =>
        view.Losers(self).Where(index => index < members.Count).Select(index => members[index].UniqueAddress);

    /// <summary>Null if no link is broken, or if this node is not a member or is on its way out.</summary>
    public static SeenPartition? Of(Akka.Cluster.Cluster cluster)
    {
        var detector = cluster.FailureDetector;
        if (!GossipReachability.Of(cluster).Any() && cluster.State.Members.All(member => detector.IsAvailable(member.Address)))
            return null;

        // A leaving member counts as the youngest, so that no member that would stay loses a tie to it.
        var members = cluster.State.Members
            .Where(member => PhaseOf(member) != MemberPhase.Departing || !detector.IsAvailable(member.Address))
            .OrderBy(member => member.Status is MemberStatus.Leaving).ThenBy(member => member, Member.AgeOrdering).ToList();
        var self = members.FindIndex(member => member.UniqueAddress.Equals(cluster.SelfUniqueAddress));
        var reports = Reports(cluster, members);
        if (reports.Count == 0 || self < 0)
            return null;

        var replicas = ReplicaMembership.Get(cluster.System);
        var quorum = replicas.ForDowning;
        var byAddress = members.OrderBy(member => member.Address, Member.AddressOrdering).ToList();
        var described = members.ConvertAll(member => new PartitionMember(
            quorum?.LikelyDiskOf(member) ?? default, PhaseOf(member), byAddress.IndexOf(member), IsHeard(cluster, member.UniqueAddress),
            IsLeaving: member.Status is MemberStatus.Leaving, IsIntroduced: quorum?.KnowsDiskOf(member) is true));
        var view = new PartitionView(described, quorum?.Replicas ?? Configuration.None, reports);
        var seen = new SeenPartition(members, [], self, view);
        return replicas.CountsOutsiders ? seen.With(replicas.Outsiders()) : seen;
    }

    /// <inheritdoc cref="PartitionView.ForEarlyStop"/>
    public SeenPartition ForEarlyStop() => new(members, outsiders, self, view.ForEarlyStop(self));

    /// <summary>The broken links and their consequence, for logs and health reports.</summary>
    public string Describe()
    {
        var survivors = view.Survivors();
        var links = string.Join(", ", view.ConfirmedLinks.Select(link => Names(" and ", link.Observer, link.Subject)));
        var outcome = survivors switch
        {
            [] => "This node is in no fully connected majority.",
            _ when view.HasReplicaMajority(survivors) => $"The fully connected replica majority is {Names(", ", survivors)}.",
            _ => $"No replica majority is fully connected. The largest side is {Names(", ", survivors)}.",
        };
        return links.Length > 0 ? $"There is no connection between {links}. {outcome}" : outcome;
    }

    /// <summary>The observers that get no heartbeats from a subject, as indices of the members.</summary>
    private static HashSet<(int Observer, int Subject)> Reports(Akka.Cluster.Cluster cluster, List<Member> members)
    {
        var own = cluster.SelfUniqueAddress;
        HashSet<(int Observer, int Subject)> reports = [];
        foreach (var (observer, subject, isQuarantined) in GossipReachability.Of(cluster))
        {
            // For this node's own links, prefer the local failure detector to the gossip, which lags by seconds. A heartbeat is a round
            // trip, so a reply shows that the link works in both directions.
            var isDisproved = subject.Equals(own) && IsHeard(cluster, observer);
            var isKnownLocally = observer.Equals(own) || isDisproved;
            var usesGossip = isQuarantined || !isKnownLocally;

            if (!usesGossip)
                continue;

            // The last report of a crashed member would make it look alive behind a broken link, and the link's other end could yield.
            if (HasCrashed(cluster, observer))
                BranchProbe.Reached(RareBranch.ReportOfCrashedMemberIgnored);
            else
                Add(observer, subject);
        }

        foreach (var silent in members.Where(member => !cluster.FailureDetector.IsAvailable(member.Address)))
            Add(own, silent.UniqueAddress);
        return reports;

        void Add(UniqueAddress observer, UniqueAddress subject)
        {
            var from = members.FindIndex(member => member.UniqueAddress.Equals(observer));
            var to = members.FindIndex(member => member.UniqueAddress.Equals(subject));
            if (from >= 0 && to >= 0 && PhaseOf(members[from]) != MemberPhase.Departing)
                reports.Add((from, to));
        }
    }

    private static bool HasCrashed(Akka.Cluster.Cluster cluster, UniqueAddress member) => EvidenceBoard.Get(cluster.System).Rows
        .Any(row => row.Uid == member.Uid && row is { IsOpen: true, RefusedBy.Count: > 0, VetoedBy.Count: 0 });

    private static bool IsHeard(Akka.Cluster.Cluster cluster, UniqueAddress other)
    {
        if (other.Equals(cluster.SelfUniqueAddress))
            return true;
        return cluster.FailureDetector.IsMonitoring(other.Address) && cluster.FailureDetector.IsAvailable(other.Address);
    }

    private static MemberPhase PhaseOf(Member member) => member.Status switch
    {
        MemberStatus.Up or MemberStatus.Leaving => MemberPhase.Up,
        MemberStatus.Joining or MemberStatus.WeaklyUp => MemberPhase.Joining,
        _ => MemberPhase.Departing,
    };

    private SeenPartition With(List<(ReplicaId Disk, Greeting Greeting)> voting)
    {
        var nodes = voting.ConvertAll(each => each.Greeting.Node);
        List<long> uids = [.. members.Select(member => member.UniqueAddress.Uid), .. nodes.Select(node => node.Uid)];
        var described = voting.ConvertAll(each => new Outsider(
            each.Disk, each.Greeting.Reaches.Select(uid => uids.IndexOf(uid)).ToHashSet(), HasJoined: each.Greeting.Members.Count > 0));
        return new SeenPartition(members, nodes, self, view.WithOutsiders(described));
    }

    private string Names(string separator, params int[] group) =>
        string.Join(separator, group.Select(NameOf).Order(StringComparer.Ordinal));

    private string NameOf(int index)
    {
        if (index >= members.Count)
            return outsiders[index - members.Count].Name;
        return MemberNames.FromRole(members[index]) ?? $"{members[index].Address}";
    }
}
