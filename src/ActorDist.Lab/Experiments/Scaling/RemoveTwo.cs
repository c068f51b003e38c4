using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Experiments.Scaling;

/// <summary>
/// The talk's own fear: somebody says "get rid of two of my servers", nobody answers, he says it again. With a name on the request two servers
/// go, whoever heard it and whoever died; without one every copy counts. The cloud's ledger is the witness.
/// </summary>
internal sealed class RemoveTwo : IClusterExperiment
{
    /// <summary>More than all copies of the request could take away, so that each of them is seen in the ledger.</summary>
    private const int Grown = 32;
    private const int Removed = -2;
    private const string Victim = "n2";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "remove-two";

    /// <inheritdoc/>
    public string Claim =>
        "\"Remove two servers\" removes two if it has an idempotency key, even if it is retried on every node while one dies. Without a key, each retry removes two more.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(5, "lab", freePorts: true, []) with { Cloud = CloudSpec.Of(freePort: true, "100ms") };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("grow");
        var (named, nameless) = (await GrowAsync(cluster, "named", cancellation), await GrowAsync(cluster, "nameless", cancellation));
        cluster.Say("grown", $"two groups have {Grown} servers each");

        cluster.Run.Phase("remove two");
        var asked = cluster.Nodes.Select(node => Door(node).ExecuteAsync(named, Removed, $"two-{cluster.Seed}", Patience, cancellation)).ToList();
        await cluster.KillAsync(Victim, cancellation);
        var first = await Task.WhenAll(asked);
        var living = cluster.Nodes.Where(node => !string.Equals(node.Name, Victim, StringComparison.Ordinal)).ToList();
        var again = new List<SubmitReply>();
        await ExperimentCluster.UntilAsync(
            async token =>
            {
                again.AddRange(await Task.WhenAll(living.Select(node => Door(node).ExecuteAsync(named, Removed, $"two-{cluster.Seed}", Patience, token))));
                return again.TakeLast(living.Count).All(reply => reply.Outcome == SubmitOutcome.Executed);
            },
            "every surviving node acknowledges the request",
            cancellation);
        cluster.Say("asked", $"{first.Length + again.Count} times with one idempotency key, on every node, while {Victim} was killed");
        foreach (var node in living)
            await UntilExecutedAsync(node, nameless, $"{Guid.NewGuid()}", cancellation);
        cluster.Say("asked", $"{living.Count} times with a new key each time");

        cluster.Run.Phase("judging");
        await UntilHasAsync(living[0], named, Grown + Removed, cancellation);
        await UntilHasAsync(living[0], nameless, Grown + (living.Count * Removed), cancellation);
        var (kept, feared) = (await DeletedAsync(cluster, named, cancellation), await DeletedAsync(cluster, nameless, cancellation));
        cluster.Say("ledger", $"{kept} servers were deleted with an idempotency key, {feared} without");
        (string, long)[] counts =
        [
            ("times that \"remove two\" was asked under one name", first.Length + again.Count), ("servers deleted for it", kept),
            ("times that it was asked without a name", living.Count), ("servers deleted for that", feared),
        ];
        return kept != -Removed ? Finding.Violated($"expected 2 deletions, but the cloud's ledger shows {kept}", counts)
            : feared <= kept ? Finding.Unknown("the requests without a key deleted no extra servers: nothing was tested", counts)
            : Finding.Held(counts) with { Summary = $"The retries deleted {kept} servers with an idempotency key and {feared} without one." };
    }

    private static GroupClient Door(NodeProcess node) => new(node.Spec.Http, "talk");

    private static async Task<GroupHandle> GrowAsync(ExperimentCluster cluster, string name, CancellationToken cancellation)
    {
        var node = cluster.Nodes[0];
        var group = await Door(node).CreateAsync(name, Grown, [Grown, Removed], $"{name}-{cluster.Seed}", cancellation);
        await UntilExecutedAsync(node, group, $"grow-{name}-{cluster.Seed}", cancellation, Grown);
        await UntilHasAsync(node, group, Grown, cancellation);
        return group;
    }

    private static Task UntilExecutedAsync(NodeProcess node, GroupHandle group, string key, CancellationToken cancellation, int change = Removed) =>
        ExperimentCluster.UntilAsync(
            async token => (await Door(node).ExecuteAsync(group, change, key, Patience, token)).Outcome == SubmitOutcome.Executed,
            $"{node.Name} changes {group.Name} by {change}",
            cancellation);

    private static async Task UntilHasAsync(NodeProcess node, GroupHandle group, int servers, CancellationToken cancellation)
    {
        GroupStateView? seen = null;
        var has = await Polling.UntilAsync(
            async token =>
            {
                try
                {
                    seen = await Door(node).StateAsync(group, token);
                    return seen.ActiveCapacity == servers && await Door(node).IsConvergedAsync(group, token);
                }
                catch (HttpRequestException)
                {
                    // Its owner has just died: the next one takes over.
                    return false;
                }
            },
            ExperimentCluster.Patience,
            Interval,
            cancellation);
        // A wrong number is the ledger's to judge, not a reason to give up.
        if (!has && seen is null)
            throw new ClusterException($"{node.Name} did not return the state of {group.Name}");
    }

    private static async Task<int> DeletedAsync(ExperimentCluster cluster, GroupHandle group, CancellationToken cancellation) =>
        (await cluster.Cloud.Client.LedgerAsync(group.Key, cancellation)).Count(entry => entry.Action is "deleted");
}
