using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Crdts;

/// <summary>
/// Compares operation-based and state-based counters under faulty delivery. Above the broadcast layer, n2 duplicates and n3 drops one in
/// five remote operations. States need no injected fault, because gossip redelivers them constantly.
/// </summary>
internal sealed class DuplicatedOperations : IClusterExperiment
{
    private const int AddsEach = 20;
    private const string ByOperations = "op-counter";
    private const string ByStates = "pncounter";
    private const string Fault = "actordist.crdts.faulty-delivery";

    /// <inheritdoc/>
    public string Name => "op-duplicate";

    /// <inheritdoc/>
    public string Claim =>
        "An operation-based counter stays wrong if an operation is duplicated or lost. A state-based counter is correct on every node.";

    /// <inheritdoc/>
    public string Explanation =>
        "An operation changes the count each time that it is applied, so it must arrive exactly once. Merging a state twice changes "
        + "nothing, and a later state includes a lost one.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []).WithSettings("n2", $"{Fault}=twice").WithSettings("n3", $"{Fault}=never");

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("counting");
        var acknowledged = (await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            var count = 0;
            for (var i = 0; i < AddsEach; i++)
            {
                var client = cluster.Client(node.Name);
                var outcomes = await Task.WhenAll(
                    client.ChangeCrdtAsync(ByOperations, "sum", new CrdtAct("inc"), Reach.Local, cancellation),
                    client.ChangeCrdtAsync(ByStates, "twin", new CrdtAct("inc"), Reach.Local, cancellation));
                count += outcomes.All(outcome => outcome == OperationOutcome.Ok) ? 1 : 0;
            }

            return count;
        }))).Sum();
        if (acknowledged < AddsEach * cluster.Nodes.Count)
            return Finding.Unknown($"{acknowledged} of {AddsEach * cluster.Nodes.Count} increments were acknowledged");

        cluster.Run.Phase("settling");
        var twins = await SettledAsync(cluster, ByStates, "twin", counts => counts.All(count => count == acknowledged), cancellation);
        await SettledAsync(cluster, ByOperations, "sum", counts => counts[0] == acknowledged && counts[1] > acknowledged && counts[2] < acknowledged, cancellation);
        // A node that merely lags also counts too little, so it gets time to catch up.
        var sums = await SettledAsync(cluster, ByOperations, "sum", counts => counts[2] >= acknowledged, cancellation, seconds: 3);
        cluster.Say("counted", $"after {acknowledged} increments, the state-based counter on n1, n2 and n3 is {string.Join(", ", twins)}, "
            + $"and the operation-based one is {string.Join(", ", sums)}");
        (string, long)[] counts =
        [
            ("increments acknowledged", acknowledged), ("by operations, delivered once", sums[0]), ("by operations, some twice", sums[1]),
            ("by operations, some never", sums[2]), ("by states, least", twins.Min()), ("by states, most", twins.Max()),
        ];
        return twins.Any(count => count != acknowledged)
            ? Finding.Violated("the state-based counter does not match the acknowledged increments", counts)
            : sums[0] != acknowledged ? Finding.Violated($"the node that delivers each operation once counted {sums[0]}", counts)
            : sums[1] <= acknowledged || sums[2] >= acknowledged ? Finding.Unknown("no operation was duplicated or lost", counts)
            : Finding.Held(counts);
    }

    /// <summary>Polls until the counts are as expected or the timeout expires, and returns each node's last count.</summary>
    private static async Task<long[]> SettledAsync(
        ExperimentCluster cluster, string type, string name, Func<long[], bool> isExpected, CancellationToken cancellation, int seconds = 20)
    {
        long[] counts = [];
        await Polling.UntilAsync(
            async token =>
            {
                counts = await Task.WhenAll(
                    cluster.Nodes.Select(async node => await cluster.Client(node.Name).CountAsync(type, name, Reach.Local, token) ?? 0));
                return isExpected(counts);
            },
            TimeSpan.FromSeconds(seconds),
            TimeSpan.FromMilliseconds(200),
            cancellation);
        return counts;
    }
}
