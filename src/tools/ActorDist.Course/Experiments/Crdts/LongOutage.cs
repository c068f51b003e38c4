using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Crdts;

/// <summary>
/// Keeps nodes down for longer than pruning markers live (6 s here, 10 days by default). A returning node then holds counter entries that
/// were folded into another node's, and could count them twice.
/// </summary>
internal sealed class LongOutage : IClusterExperiment
{
    private const int First = 5;
    private const int Second = 2;
    private static readonly TimeSpan Remembered = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public string Name => "long-away";

    /// <inheritdoc/>
    public string Claim =>
        "After a long outage of one node or of all nodes, no CRDT increment counts twice and no removed element returns.";

    /// <inheritdoc/>
    public string Explanation =>
        "Markers tell the replicas which entries were pruned, and expire only while the cluster runs. A node that has missed them "
        + "replaces its CRDTs with the copies of its peers.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true,
    [
        "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s",
        "akka.cluster.distributed-data.pruning-interval=1s",
        "akka.cluster.distributed-data.max-pruning-dissemination=1s",
        $"akka.cluster.distributed-data.durable.pruning-marker-time-to-live={Remembered.TotalSeconds}s",
    ]);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        await ChangeAsync("n1", "pncounter", "likes", new CrdtAct("inc", By: First));
        await ChangeAsync("n1", "orset", "colours", new CrdtAct("add", "blue"));
        await ChangeAsync("n1", "orset", "colours", new CrdtAct("add", "red"));

        cluster.Run.Phase("one-away");
        await cluster.KillAsync("n3", cancellation);
        // The restart leaves an entry of n1 to prune. n2 restarts too, because it loses its membership if it is alone for a few seconds.
        await Task.WhenAll(cluster.KillAsync("n1", cancellation), cluster.KillAsync("n2", cancellation));
        await Task.WhenAll(cluster.StartAsync("n1", cancellation), cluster.StartAsync("n2", cancellation));
        await ChangeAsync("n2", "orset", "colours", new CrdtAct("remove", "blue"), Reach.Majority);
        await UntilPrunedAsync(cluster, "n1", cancellation);
        await Task.Delay(Remembered + Remembered, cancellation);
        await cluster.StartAsync("n3", cancellation);
        if (await OtherAsync(First) is { } afterOne)
            return Finding.Violated($"after a long outage of n3, {afterOne}");

        cluster.Run.Phase("all-away");
        // Kill n3 first, so that its entry is pruned. The pruning marker must then survive the full outage.
        await ChangeAsync("n3", "pncounter", "likes", new CrdtAct("inc", By: Second));
        await cluster.KillAsync("n3", cancellation);
        await UntilPrunedAsync(cluster, "n3", cancellation);
        await Task.WhenAll(cluster.KillAsync("n1", cancellation), cluster.KillAsync("n2", cancellation));
        await Task.Delay(Remembered + Remembered, cancellation);
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.StartAsync(node.Name, cancellation)));
        return await OtherAsync(First + Second) is { } afterAll
            ? Finding.Violated($"after a long outage of all nodes, {afterAll}")
            : Finding.Held(("likes", First + Second), ("nodes that came back", 1 + cluster.Nodes.Count));

        async Task ChangeAsync(string node, string type, string name, CrdtAct act, Reach level = Reach.All)
        {
            if (await cluster.Client(node).ChangeCrdtAsync(type, name, act, level, cancellation) != OperationOutcome.Ok)
                throw new ClusterException($"{node} did not confirm a change of {name}");
        }

        // Describes the first node that does not converge to the expected state, or returns null. Reading at "all" merges every replica.
        async Task<string?> OtherAsync(long likes)
        {
            foreach (var node in cluster.Nodes)
            {
                string? seen = null;
                if (!await Polling.UntilAsync(_ => ShowsAsync(), ExperimentCluster.Patience, Interval, cancellation))
                    return seen is null
                        ? throw new ClusterException($"{node.Name} could not be read")
                        : $"{node.Name} shows {seen} instead of {likes} likes and red";

                async Task<bool> ShowsAsync()
                {
                    try
                    {
                        var crdts = cluster.Client(node.Name);
                        var count = await crdts.CountAsync("pncounter", "likes", Reach.All, cancellation);
                        var colours = await crdts.ElementsAsync("orset", "colours", cancellation);
                        seen = $"{count} likes and {string.Join(", ", colours)}";
                        return count == likes && colours is ["red"];
                    }
                    catch (HttpRequestException)
                    {
                        // A node that has just restarted may not answer its peers yet.
                        return false;
                    }
                }
            }

            return null;
        }
    }

    /// <summary>Waits until the counter has entries only for the running n1 and n2. An earlier start is listed as NAME#UID.</summary>
    private static async Task UntilPrunedAsync(ExperimentCluster cluster, string killed, CancellationToken cancellation)
    {
        foreach (var name in (string[])["n1", "n2"])
        {
            var at = new Uri(cluster.Node(name).Spec.Http, "v1/crdts/pncounter/likes?r=local&raw");
            await ExperimentCluster.UntilAsync(
                async token => (await NodeHttp.GetAsync<Counter>(at, ExperimentCluster.Patience, token)).Raw is [{ ChangedBy: [_, ..] nodes }]
                    && Array.TrueForAll(nodes, node => node is "n1" or "n2"),
                $"{name} has pruned the entry of the killed {killed}",
                cancellation);
        }

        cluster.Say("pruned", $"the counter's entry of the killed {killed}, on n1 and n2");
    }

    private sealed record Counter(CounterState[] Raw);

    private sealed record CounterState(string[] ChangedBy);
}
