namespace ActorDist.Management.Overview.Gossip;

/// <summary>Applies Akka's convergence rule to the public cluster state. Akka's own result is internal.</summary>
internal static class Convergence
{
    /// <summary>Decides whether a view has converged, and explains it.</summary>
    public static GossipView ViewOf(long at, string leader, IReadOnlyList<GossipMember> members, bool hasMinimumMembers)
    {
        var unreachable = Names(members, member => member is { IsReachable: false, Status: not ("Down" or "Exiting") });
        var unseen = Names(members, member => member is { HasSeen: false, Status: "Up" or "Leaving" });
        var joining = Names(members, member => member.Status is "Joining" or "WeaklyUp");
        var departing = Names(members, member => member.Status is "Leaving" or "Exiting" or "Down");
        var duties = new List<string>();
        if (joining.Length > 0)
            duties.Add($"move {joining} to Up");
        if (departing.Length > 0)
            duties.Add($"remove {departing}");
        var duty = duties.Count == 0 ? "move a member to Up or remove one" : string.Join(" and ", duties);

        if (members.Count == 0)
            return Waiting("Not in a cluster.");
        if (unreachable.Length > 0)
            return Waiting($"Not converged: gossip cannot reach {unreachable}. The leader cannot {duty} until each is back or downed.");
        if (unseen.Length > 0)
            return Waiting($"Not converged: waiting for {unseen} to see the latest gossip. Only then can the leader {duty}.");
        if (joining.Length > 0 && !hasMinimumMembers)
            return Converged($"Converged, but the leader cannot move {joining} to Up until min-nr-of-members is reached.");
        if (duties.Count > 0)
            return Converged($"Converged: the leader can now {duty}.");
        return Converged("Converged: every member has seen the latest gossip.");

        GossipView Waiting(string explanation) => new(at, leader, members, IsConverged: false, explanation);

        GossipView Converged(string explanation) => new(at, leader, members, IsConverged: true, explanation);
    }

    public static string Names(IEnumerable<GossipMember> members, Func<GossipMember, bool> filter) =>
        string.Join(", ", members.Where(filter).Select(member => member.Node));
}
