using ActorDist.Harness.Links;
using ActorDist.Lab.Timelines;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Compares the timeline with two simultaneous faults. It has no log of them, so it must rely on what the nodes saw.</summary>
[FullTier]
public sealed class OverlappingFaultsSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout))
{
    [SimulatedFact]
    public async Task The_timeline_follows_a_kill_during_a_partition_of_the_oldest_node()
    {
        var isolated = await Cluster.OldestAsync(Cancellation);
        var killed = Cluster.Others(isolated)[^1];
        var survivors = Cluster.Others(isolated, killed);
        await Eventually.HoldsAsync(IsBalancedAsync);
        var before = await Cluster.ShardHomesAsync(isolated, Cancellation);
        await using var watch = await TimelineWatch.StartAsync(Home, TimeSpan.FromMilliseconds(500), Cancellation);

        var partition = new LinkFault.Partition([isolated.Name], [.. Cluster.Others(isolated).Select(node => node.Name)]);
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(partition, Cancellation);
        await killed.KillAsync(Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        await RealCluster.WaitOutsideAsync([isolated], Cancellation);

        await Eventually.HoldsAsync(
            ShowsTheRealOwnersAsync, () => $"the steps give the owners: {string.Join("; ", watch.Steps.Select(step => step.Text))}");
        string[] victims = [isolated.Name, killed.Name];
        Assert.Equivalent(victims, NodesOf("downed"), strict: true);
        Assert.Equivalent(victims, NodesOf("removed"), strict: true);
        Assert.Equal((await survivors[0].Client.MembersAsync(Cancellation)).OldestName, NodesOf("coordinator")[^1]);

        string[] NodesOf(string kind) =>
            [.. watch.Steps.Where(step => string.Equals(step.Kind, kind, StringComparison.Ordinal)).Select(step => step.Node)];

        async Task<bool> ShowsTheRealOwnersAsync()
        {
            var shown = new Dictionary<string, string>(before, StringComparer.Ordinal);
            foreach (var move in watch.Steps.SelectMany(step => step.Moves))
                shown[move.Shard] = move.To;
            var real = await Cluster.ShardHomesAsync(survivors[0], Cancellation);
            return shown.ToHashSet().SetEquals(real);
        }
    }

    private async Task<bool> IsBalancedAsync()
    {
        var homes = await Cluster.ShardHomesAsync(Cluster.Nodes[0], Cancellation);
        return homes.Values.CountBy(node => node, StringComparer.Ordinal).Count(node => node.Value == 10) == Cluster.Nodes.Count;
    }
}
