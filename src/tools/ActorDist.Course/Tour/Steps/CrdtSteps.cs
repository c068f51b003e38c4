using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Tour.Steps;

/// <summary>The tour step on an add-wins set.</summary>
internal static class CrdtSteps
{
    private const string Type = "aw-set";

    public static async Task<Finding> CartAsync(StepCluster cluster)
    {
        const string List = "Changes to the cart (add-wins set)";
        cluster.Timeline.Caption("Every node has a replica of one shopping cart, which starts with eggs.");
        await ChangeAsync(cluster, cluster.First, "add", "eggs", Reach.All);
        await ShopAsync(cluster.First, "add", "milk", Reach.All);
        await cluster.PartitionAsync("Both sides of a partition change the cart with -w local, without asking each other.");
        await ShopAsync(cluster.First, "remove", "milk");
        await ShopAsync(cluster.First, "add", "tea");
        await ChangeAsync(cluster, cluster.Last, "add", "milk", Reach.Local);
        await ChangeAsync(cluster, cluster.Last, "remove", "eggs", Reach.Local);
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

        async Task ShopAsync(string node, string act, string item, Reach level = Reach.Local)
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

    private static Task ChangeAsync(StepCluster cluster, string node, string act, string item, Reach level = Reach.Local) =>
        cluster.UntilAsync(
            $"{node} can {act} {item}",
            async () => await cluster.Lab.Client(node).ChangeCrdtAsync(
                Type, cluster.Key, new CrdtAct(act, item), level, cluster.Stop) == OperationOutcome.Ok);

    private static async Task<string> ReadAsync(StepCluster cluster, string node) =>
        string.Join(", ", (await cluster.Lab.Client(node).ElementsAsync(Type, cluster.Key, cluster.Stop)).DefaultIfEmpty("(empty)"));
}
