using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Crdts;

/// <summary>
/// During a partition, one side removes milk from a cart while the other adds it. The set type determines which change wins.
/// </summary>
internal sealed class ShoppingCart : IClusterExperiment
{
    private const string AddWins = "aw-set";
    private const string RemoveWins = "rw-set";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public string Name => "cart";

    /// <inheritdoc/>
    public string Claim => "One side of a partition removes milk from a cart while the other adds it. After the heal, an add-wins set has "
        + "the milk and a remove-wins set does not. Both keep the changes that did not conflict.";

    /// <inheritdoc/>
    public string Explanation =>
        "Neither side had seen the other's change, so the addition and the removal are concurrent. Each type of set has a fixed rule "
        + "for that case, and every replica applies the same rule.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(3);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("before");
        foreach (var type in (string[])[AddWins, RemoveWins])
        {
            await DoAsync("n1", type, "add", "milk", Reach.All);
            await DoAsync("n1", type, "add", "bread", Reach.All);
        }

        cluster.Run.Phase("partition");
        await cluster.BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), "n1 is isolated", cancellation);
        foreach (var type in (string[])[AddWins, RemoveWins])
        {
            await DoAsync("n1", type, "remove", "milk", Reach.Local);
            await DoAsync("n1", type, "remove", "bread", Reach.Local);
            await DoAsync("n2", type, "add", "milk", Reach.Local);
            await DoAsync("n2", type, "add", "eggs", Reach.Local);
        }

        var isApart = await IsAsync("n1", AddWins, "") && await IsAsync("n2", AddWins, "bread,eggs,milk");
        if (isApart)
            cluster.Observed("n1 shows an empty cart, n2 bread, eggs and milk");
        await cluster.HealAsync(cancellation);

        cluster.Run.Phase("after");
        var (adds, removes) = (await MeetAsync(AddWins), await MeetAsync(RemoveWins));
        cluster.Say("met", $"add-wins: {{{adds}}}, remove-wins: {{{removes}}}");
        (string, long)[] counts = [("nodes", cluster.Nodes.Count), ("elements where adds win", Count(adds)), ("elements where removes win", Count(removes))];
        return adds is not "eggs,milk" ? Finding.Violated($"the add-wins cart contains {adds}", counts)
            : removes is not "eggs" ? Finding.Violated($"the remove-wins cart contains {removes}", counts)
            : !isApart ? Finding.Unknown("the replicas did not diverge during the partition", counts)
            : Finding.Held(counts);

        async Task DoAsync(string node, string type, string act, string element, Reach level)
        {
            var outcome = await cluster.Client(node).ChangeCrdtAsync(type, CartOf(type), new CrdtAct(act, element), level, cancellation);
            if (outcome != OperationOutcome.Ok)
                throw new ClusterException($"{node} did not {act} {element}");
        }

        async Task<string> ShownAsync(string node, string type) =>
            string.Join(',', await cluster.Client(node).ElementsAsync(type, CartOf(type), cancellation));

        async Task<bool> IsAsync(string node, string type, string expected) => string.Equals(await ShownAsync(node, type), expected, StringComparison.Ordinal);

        // Returns the converged cart, or all distinct carts if the nodes do not converge.
        async Task<string> MeetAsync(string type)
        {
            string[] all = [];
            await Polling.UntilAsync(
                async _ =>
                {
                    all = await Task.WhenAll(cluster.Nodes.Select(node => ShownAsync(node.Name, type)));
                    // Eggs were added on one side only, so seeing them everywhere proves a merge.
                    return all.Distinct(StringComparer.Ordinal).Count() == 1 && all[0].Contains("eggs", StringComparison.Ordinal);
                },
                ExperimentCluster.Patience,
                Interval,
                cancellation);
            return string.Join(" and ", all.Distinct(StringComparer.Ordinal).Select(each => each.Length == 0 ? "nothing" : each));
        }
    }

    private static string CartOf(string type) => $"cart-{type}";

    private static int Count(string elements) => elements.Split(',', StringSplitOptions.RemoveEmptyEntries).Length;
}
