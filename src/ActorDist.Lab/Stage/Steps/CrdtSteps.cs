using ActorDist.Lab.Experiments;
using ActorDist.Lab.Nemeses.Links;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Stage.Steps;

/// <summary>Tour steps on an add-wins set.</summary>
internal static class CrdtSteps
{
    private const string Type = "aw-set";

    public static async Task<Finding> GossipAsync(StepCluster cluster)
    {
        const string Chart = "Seconds until the update arrived";
        var (timeline, nodes) = (cluster.Timeline, cluster.Nodes);
        LinkFault[] chain = [.. nodes[..^2].Select((node, i) => new LinkFault.Partition([node], nodes[(i + 2)..]))];
        await cluster.Lab.Faults.BeginAsync(new BrokenLinks(chain, "Each node reaches only its neighbours in a chain"), cluster.Stop);
        timeline.Caption($"Only a chain of links is left. {nodes[0]} gets an update, and nodes gossip with random peers.");
        if (await cluster.ReachesAsync(nodes[0], r: "3"))
            return Finding.Unknown($"{nodes[0]} still reaches more than its neighbour, so the update would need no relay.");
        timeline.Pace(0.3);
        var began = timeline.Now;
        await ChangeAsync(cluster, nodes[0], "add", "news");
        var previous = began;
        foreach (var (hop, node) in nodes.Index())
        {
            var hasArrived = await Polling.UntilAsync(
                async _ => await ReadAsync(cluster, node) is "news", ExperimentCluster.Patience, StepCluster.SampleInterval, cluster.Stop);
            if (!hasArrived)
                return Finding.Violated($"The update did not reach {node} within {ExperimentCluster.Patience.TotalSeconds:0} s.");
            // Draw the message from the previous node, which is the only possible sender in a chain.
            if (hop > 0)
                timeline.Add(new Mark(Math.Max(previous, timeline.Now - 0.6), MarkKind.Message, nodes[hop - 1], node, "news", Until: timeline.Now));
            previous = timeline.Now;
            timeline.Holds(node, "news", hop == 0 ? "written here" : $"from {nodes[hop - 1]}");
            timeline.Bar(Chart, node, Math.Round(previous - began, 1));
        }

        timeline.Pace(1);
        await cluster.FreezeAsync($"{nodes[^1]} has the update without ever hearing from {nodes[0]}. The hops are inferred from the arrival times.");
        return Finding.Held() with
        {
            Summary = $"The update reached all {nodes.Length} nodes in {previous - began:0.0} s, over {nodes.Length - 1} hops and without a coordinator.",
        };
    }

    public static async Task<Finding> CartAsync(StepCluster cluster)
    {
        const string List = "Changes to the cart (add-wins set)";
        cluster.Timeline.Caption("Every node has a replica of one shopping cart, which starts with eggs.");
        await ChangeAsync(cluster, cluster.First, "add", "eggs", "all");
        await ShopAsync(cluster.First, "add", "milk", "all");
        await cluster.PartitionAsync("Both sides of a partition change the cart without asking each other.");
        await ShopAsync(cluster.First, "remove", "milk");
        await ShopAsync(cluster.First, "add", "tea");
        await ChangeAsync(cluster, cluster.Last, "add", "milk", "local");
        await ChangeAsync(cluster, cluster.Last, "remove", "eggs", "local");
        cluster.Timeline.Reply(List, cluster.Last, "add milk, remove eggs", await ReadAsync(cluster, cluster.Last));
        string[] apart = [], merged = [];
        await cluster.UntilAsync("each side agrees", async () => (apart = await ShowAsync()).Length <= 2);
        await using (BackgroundLoop.Sampling(StepCluster.SampleInterval * 2, _ => ShowAsync()))
            await cluster.HealAsync("The replicas merge. The eggs stay removed. The removal of milk had not seen its second add, so that add wins.");
        await cluster.UntilAsync("the replicas converge", async () => (merged = await ShowAsync()).Length == 1);
        cluster.Timeline.Reply(List, "all", "read after the merge", merged[0], highlight: true);
        return Finding.Of(
            apart is ["eggs, tea", "milk"] && merged[0] is "milk, tea",
            $"All {cluster.Nodes.Length} replicas merged {{{apart[0]}}} and {{{apart[^1]}}} into {{{merged[0]}}}, from 2 additions and 2 removals.");

        async Task ShopAsync(string node, string act, string item, string level = "local")
        {
            await ChangeAsync(cluster, node, act, item, level);
            await ShowAsync();
            cluster.Timeline.Reply(List, node, $"{act} {item}", await ReadAsync(cluster, node));
        }

        async Task<string[]> ShowAsync()
        {
            var carts = await Task.WhenAll(cluster.Nodes.Select(node => ReadAsync(cluster, node)));
            foreach (var (node, cart) in cluster.Nodes.Zip(carts))
                cluster.Timeline.Holds(node, cart);
            return [.. carts.Distinct(StringComparer.Ordinal)];
        }
    }

    private static Task ChangeAsync(StepCluster cluster, string node, string act, string item, string level = "local") => cluster.UntilAsync(
        $"{node} can {act} {item}",
        async () => await cluster.Lab.Crdts(node).ChangeAsync(Type, cluster.Key, new CrdtAct(act, item), level, cluster.Stop) == OperationOutcome.Ok);

    private static async Task<string> ReadAsync(StepCluster cluster, string node) =>
        string.Join(", ", (await cluster.Lab.Crdts(node).ElementsAsync(Type, cluster.Key, cluster.Stop)).DefaultIfEmpty("(empty)"));
}
