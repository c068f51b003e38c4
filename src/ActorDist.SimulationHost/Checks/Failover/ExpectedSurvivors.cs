using ActorDist.Core.Consensus;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>The rule of docs/takeover.md, applied to the true state of the links. It shares no code with the nodes' rule.</summary>
internal static class ExpectedSurvivors
{
    /// <summary>The largest fully connected sets.</summary>
    public static List<List<Incarnation>> Groups(IEnumerable<Incarnation> members, Func<Incarnation, Incarnation, bool> areConnected)
    {
        List<List<Incarnation>> groups = [[]];
        foreach (var member in members)
        {
            foreach (var group in groups.ConvertAll(each => each.Where(other => areConnected(member, other)).Append(member).ToList()))
            {
                if (groups.Exists(larger => group.TrueForAll(larger.Contains)))
                    continue;
                groups.RemoveAll(smaller => smaller.TrueForAll(group.Contains));
                groups.Add(group);
            }
        }

        return groups;
    }

    /// <summary>The group that must keep running. Empty if none has a majority of the replicas.</summary>
    public static List<Incarnation> Of(List<List<Incarnation>> groups, Configuration replicas)
    {
        var youngestFirst = groups.SelectMany(group => group).Distinct()
            .OrderByDescending(each => each.Member, Akka.Cluster.Member.AgeOrdering).ToList();
        return groups
            .Where(group => group.Exists(each => each.IsUp) && HasMajority(group, replicas.Old) && HasMajority(group, replicas.New))
            .MaxBy(group => (
                group.Count(each => each.IsUp && replicas.IndexOf(each.Disk) >= 0),
                group.Count(each => each.IsUp),
                group.Sum(each => 1L << youngestFirst.IndexOf(each)))) ?? [];
    }

    private static bool HasMajority(List<Incarnation> group, IEnumerable<Member> replicas) =>
        replicas.Sum(replica => group.Exists(each => each.Disk == replica.Id) ? 1 : -1) > 0;
}
