using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>Restarts the nodes that have ended, and waits until all members are one cluster again.</summary>
internal sealed class ClusterRecovery(IBreakableCluster cluster, CancellationToken cancellation)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(150);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>In polls. The losing side of a partition sees itself Up until its own resolver has decided, which takes as long.</summary>
    private const int SplitPolls = 80;

    /// <returns>Null if the cluster is whole. Otherwise what it is waiting for.</returns>
    /// <exception cref="TestEndedException">A node has crashed or cannot start, or the nodes have formed several clusters.</exception>
    public Task<string?> WaitAsync()
    {
        var splitPolls = 0;
        return Polling.UntilNoProblemAsync(CheckAsync, Timeout, Interval, cancellation);

        async Task<string?> CheckAsync()
        {
            await cluster.StartEndedAsync();
            var names = cluster.Nodes.Select(node => node.Name).ToList();
            var sights = names.Zip(await Task.WhenAll(names.Select(cluster.SightOfAsync)))
                .ToDictionary(pair => pair.First, pair => pair.Second, StringComparer.Ordinal);
            var split = SplitIn(sights);
            splitPolls = split is null ? 0 : splitPolls + 1;
            if (splitPolls > SplitPolls)
                throw new TestEndedException(new Violation(ViolationKind.Unhealthy, $"The cluster has a split brain: {split}.", []));

            return names.Select(name => Obstacle(name, sights[name])).FirstOrDefault(obstacle => obstacle is not null);
        }
    }

    private static string? SplitIn(Dictionary<string, MemberSight?> sights)
    {
        var up = sights.Where(each => each.Value?.Up.Contains(each.Key, StringComparer.Ordinal) is true).ToList();
        var apart =
            from one in up
            from other in up
            where !one.Value!.Listed.Contains(other.Key, StringComparer.Ordinal)
            where !other.Value!.Listed.Contains(one.Key, StringComparer.Ordinal)
            select $"{one.Key} and {other.Key} are both Up, but in different clusters";
        return apart.FirstOrDefault();
    }

    private string? Obstacle(string node, MemberSight? sight)
    {
        if (sight is null)
            return $"{node} is not ready";
        if (!cluster.Members.Contains(node, StringComparer.Ordinal))
            return null;

        var missing = cluster.Members.Except(sight.Up, StringComparer.Ordinal).ToList();
        return missing.Count == 0 ? null : $"{node} does not see {string.Join(" and ", missing)} Up";
    }
}
