using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Crdts;

/// <summary>The talk's convergent set example: diverged replicas converge to their union despite flaky links.</summary>
internal sealed class SetMerge : IClusterExperiment
{
    private const int Rounds = 4;
    private const string Type = "gset";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public string Name => "set-merge";

    /// <inheritdoc/>
    public string Claim => "The sets {1}, {1,2} and {1,3} converge to {1,2,3} in any merge order, despite repeated network partitions.";

    /// <inheritdoc/>
    public string Explanation =>
        "The merge of two sets is their union, which does not depend on order or repetition. Replicas that have received the same "
        + "additions are therefore equal.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(3);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (met, apart) = (0, 0);
        string[] nodes = [.. cluster.Nodes.Select(node => node.Name)];
        for (var round = 0; round < Rounds; round++)
        {
            var name = $"numbers-{round}";
            cluster.Run.Phase($"together-{round}");
            await AddAsync(nodes[0], "1");
            if (await OtherAsync(nodes, name, "1") is { } unheard)
                return Finding.Violated(unheard);

            cluster.Run.Phase($"apart-{round}");
            // Rotate the roles, so that each round merges in a different order.
            var (alone, left, right) = (nodes[round % 3], nodes[(round + 1) % 3], nodes[(round + 2) % 3]);
            await cluster.BreakAsync(new LinkFault.Partition([left], [alone, right]), $"{left} is isolated", cancellation);
            await cluster.BreakAsync(new LinkFault.Partition([right], [alone, left]), $"{right} is isolated", cancellation);
            await AddAsync(left, "2");
            await AddAsync(right, "3");
            if (await IsAsync(alone, name, "1") && await IsAsync(left, name, "1,2") && await IsAsync(right, name, "1,3"))
            {
                apart++;
                cluster.Observed($"{alone} shows {{1}}, {left} {{1,2}} and {right} {{1,3}}");
            }

            await cluster.HealAsync(cancellation);

            cluster.Run.Phase($"flaky-{round}");
            await cluster.BreakAsync(new LinkFault.Partition([alone], [right]), $"partition {alone} / {right}", cancellation);
            if (await OtherAsync([alone], name, "1,2,3") is { } notMerged)
                return Finding.Violated(notMerged);
            await cluster.HealAsync(cancellation);
            if (await OtherAsync(nodes, name, "1,2,3") is { } notMet)
                return Finding.Violated(notMet);
            met++;
            cluster.Say("met", $"all show {{1,2,3}}. {alone} received the update from {right} through {left}");

            async Task AddAsync(string node, string element)
            {
                var add = new CrdtAct("add", element);
                if (await cluster.Client(node).ChangeCrdtAsync(Type, name, add, Reach.Local, cancellation) != OperationOutcome.Ok)
                    throw new ClusterException($"{node} did not acknowledge adding {element}");
            }
        }

        (string, long)[] counts = [("rounds", Rounds), ("apart as they should be", apart), ("met", met)];
        return apart < Rounds ? Finding.Unknown("the replicas did not diverge during the partition", counts) : Finding.Held(counts);

        async Task<bool> IsAsync(string node, string name, string expected) => string.Equals(await ShownAsync(node, name), expected, StringComparison.Ordinal);

        async Task<string> ShownAsync(string node, string name) =>
            string.Join(',', await cluster.Client(node).ElementsAsync(Type, name, cancellation));

        // Describes the first node that does not converge to the expected set, or returns null.
        async Task<string?> OtherAsync(IEnumerable<string> all, string name, string expected)
        {
            foreach (var node in all)
            {
                if (!await Polling.UntilAsync(_ => IsAsync(node, name, expected), ExperimentCluster.Patience, Interval, cancellation))
                    return $"{node} shows {{{await ShownAsync(node, name)}}} instead of {{{expected}}} after "
                        + $"{ExperimentCluster.Patience.TotalSeconds:0} s";
            }

            return null;
        }
    }
}
