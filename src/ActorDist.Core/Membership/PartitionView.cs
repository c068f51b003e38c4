using ActorDist.Core.Consensus;

namespace ActorDist.Core.Membership;

/// <summary>
/// One node's knowledge of the members and their broken links, and the rule that picks the members that continue. The survivors are fully
/// connected and form a quorum. Any two quorums overlap, so views that disagree about the links never pick two separate sides.
/// </summary>
/// <param name="members">The members, oldest first. Indices refer to this list.</param>
/// <param name="replicas">The replica set. With <see cref="Configuration.None"/>, only members are counted.</param>
/// <param name="reports">The observers that get no heartbeats from a subject.</param>
internal sealed class PartitionView(
    IReadOnlyList<PartitionMember> members, Configuration replicas, IReadOnlySet<(int Observer, int Subject)> reports)
{
    /// <summary>
    /// Limits the search, which is exponential in the number of broken links. Clusters of up to 12 members cannot reach the limit.
    /// </summary>
    private const int MaxSteps = 10_000;

    /// <summary>
    /// The broken links that both endpoints have reported. Both endpoints are therefore alive and connected through other members.
    /// </summary>
    public IEnumerable<(int Observer, int Subject)> ConfirmedLinks =>
        reports.Where(report => report.Observer < report.Subject && IsConfirmed(report)).Order();

    /// <summary>Whether a replica majority continues even if none of its nodes is Up.</summary>
    public bool CountsOutsiders { get; private init; }

    private IEnumerable<int> All => Enumerable.Range(0, members.Count);

    /// <summary>The members that continue, in ascending order. Empty if all must stop.</summary>
    public int[] Survivors()
    {
        // First try without the subjects of unconfirmed reports. Until all reports are in, a dead member looks like one broken link, and
        // could be chosen over the member that noticed it first.
        var silent = reports.Where(report => !IsConfirmed(report)).Select(report => report.Subject).ToHashSet();
        var candidates = All.Where(index => members[index].Phase != MemberPhase.Departing).ToList();
        var best = Best([.. candidates.Where(index => !silent.Contains(index))]);
        if (HasReplicaMajority(best))
            return best;
        return Best([.. candidates.Where(index => !silent.Contains(index) || members[index].IsHeard)]);
    }

    /// <summary>
    /// The view by which an Up member decides to stop early. It does not rely on a joining replica that it knows only from gossip, because
    /// the failure detector needs so long for a new member that the other side would take over first. The ends of a confirmed link
    /// must keep the same view, or each could yield to the other.
    /// </summary>
    public PartitionView ForEarlyStop(int self)
    {
        var unproven = All
            .Where(index => members[index] is { Phase: MemberPhase.Joining, IsIntroduced: false } && ReplicaIndex(index) >= 0);
        var awaitsIntroduction = IsUp(self) && unproven.Any();
        if (!awaitsIntroduction)
            return this;
        if (ConfirmedLinks.Any() || !Survivors().Contains(self))
            return this;
        return new PartitionView(members, replicas, reports.Concat(unproven.Select(index => (self, index))).ToHashSet());
    }

    /// <summary>
    /// Adds the replicas that vote without being members, if only they complete a majority. Their indices follow the members'.
    /// </summary>
    public PartitionView WithOutsiders(IReadOnlyList<Outsider> outsiders)
    {
        if (HasReplicaMajority(Survivors()))
            return this;

        List<PartitionMember> all = [.. members, .. outsiders.Select(Describe)];
        var links = reports.ToHashSet();
        foreach (var (number, outsider) in outsiders.Index())
        {
            // A silent member that answers an outsider is alive and may count on it too. Both sides must then break the tie alike.
            foreach (var report in reports.Where(report => outsider.Reaches.Contains(report.Subject)))
                links.Add((report.Subject, report.Observer));

            var index = members.Count + number;
            foreach (var unreached in Enumerable.Range(0, all.Count).Where(other => other != index && !outsider.Reaches.Contains(other)))
            {
                links.Add((index, unreached));
                if (all[unreached].IsHeard)
                    links.Add((unreached, index));
            }
        }

        var extended = new PartitionView(all, replicas, links) { CountsOutsiders = true };
        if (!extended.HasReplicaMajority(extended.Survivors()))
            return this;

        BranchProbe.Reached(RareBranch.OutsiderCounted);
        return extended;

        PartitionMember Describe(Outsider outsider)
        {
            var hasJoinedOtherSide = outsider.HasJoined && reports.Any(report => outsider.Reaches.Contains(report.Subject));
            var disk = hasJoinedOtherSide ? default : outsider.Disk;
            return new PartitionMember(disk, MemberPhase.Joining, AddressOrder: int.MaxValue, IsHeard: true);
        }
    }

    public bool HasReplicaMajority(IEnumerable<int> group) =>
        replicas.IsMajority(group.Select(ReplicaIndex).Where(index => index >= 0).Aggregate(0u, (votes, index) => votes | 1u << index));

    /// <summary>The members that the leader downs. If it sees no quorum, it spares the unreachable ones, which may have one.</summary>
    public IEnumerable<int> Losers(int self) =>
        (Survivors() is [_, ..] survivors ? All.Except(survivors) : All.Except(reports.Select(report => report.Subject)).Union([self]))
        .Where(index => members[index].Phase != MemberPhase.Departing);

    private int[] Best(int[] candidates)
    {
        int[] best = [];
        var open = new Stack<int[]>([candidates]);
        for (var step = 0; step < MaxSteps && open.TryPop(out var group); step++)
        {
            if (!IsQuorum(group) || Rank(group).CompareTo(Rank(best)) <= 0)
                continue;
            var oldest = group.FirstOrDefault(member => group.Any(other => IsBroken(member, other)), -1);
            if (oldest < 0)
            {
                best = group;
                continue;
            }

            // The groups that keep the older member are tried first, so they win a tie.
            open.Push([.. group.Where(member => member != oldest)]);
            open.Push([.. group.Where(member => !IsBroken(member, oldest))]);
        }

        return best;
    }

    /// <summary>
    /// Ranks a candidate group of survivors. Only Up members that will stay are counted, so a joining or leaving member helps only if
    /// it completes a replica majority.
    /// </summary>
    private (bool HasMajority, int Replicas, int Members) Rank(int[] group) =>
        (HasReplicaMajority(group), group.Count(index => Stays(index) && ReplicaIndex(index) >= 0), group.Count(Stays));

    private bool IsQuorum(int[] group)
    {
        int[] own = [.. group.Where(IsUp)];
        if (HasReplicaMajority(group))
            return own.Length > 0 || CountsOutsiders;
        if (own.Length == 0)
            return false;

        // Joining and departing members count against the group, because the other side may see them as Up.
        int[] others = [.. All.Except(group)];
        if (HasReplicaMajority(others))
            return false;
        if (own.Length != others.Length)
            return own.Length > others.Length;
        return LowestAddress(own) < LowestAddress(others);
    }

    private int LowestAddress(int[] group) => group.Min(index => members[index].AddressOrder);

    private int ReplicaIndex(int index) => replicas.IndexOf(members[index].Disk);

    private bool IsUp(int index) => members[index].Phase == MemberPhase.Up;

    private bool Stays(int index) => IsUp(index) && !members[index].IsLeaving;

    private bool IsBroken(int a, int b) => reports.Contains((a, b)) || reports.Contains((b, a));

    private bool IsConfirmed((int Observer, int Subject) report) => reports.Contains((report.Subject, report.Observer));
}

/// <summary>A member in a <see cref="PartitionView"/>.</summary>
/// <param name="Disk">Decides whether it is a replica.</param>
/// <param name="Phase">Its status.</param>
/// <param name="AddressOrder">Its place in the order of addresses.</param>
/// <param name="IsHeard">Whether it is this node, or answers this node's heartbeats.</param>
/// <param name="IsLeaving">Whether it has announced its shutdown.</param>
/// <param name="IsIntroduced">Whether it has described itself to this node directly.</param>
internal sealed record PartitionMember(
    ReplicaId Disk, MemberPhase Phase, int AddressOrder, bool IsHeard, bool IsLeaving = false, bool IsIntroduced = true);

/// <summary>A replica that votes together with this node, but is not a member of its Akka cluster.</summary>
/// <param name="Disk">Its replica ID.</param>
/// <param name="Reaches">The indices of the members and other outsiders that answer it.</param>
/// <param name="HasJoined">Whether some member has admitted it.</param>
internal sealed record Outsider(ReplicaId Disk, IReadOnlySet<int> Reaches, bool HasJoined = false);

internal enum MemberPhase
{
    /// <summary>Joining or WeaklyUp.</summary>
    Joining,

    /// <summary>Up or Leaving.</summary>
    Up,

    /// <summary>Down or Exiting, and silent. It counts until it is removed, or an isolated node could down its peers one by one.</summary>
    Departing,
}
