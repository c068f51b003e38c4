using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>
/// Retries an increment on every node after its idempotency key has left the register's built-in history. Also retries a group deletion
/// after a new group has taken the name, and looks for a scaling request after its group is gone.
/// </summary>
internal sealed class LateRetry : IClusterExperiment
{
    /// <summary>More than the 128 operations that a register remembers inline. Older ones move to idempotency records.</summary>
    private const int Others = 300;

    private const int AtOnce = 16;
    private const string Register = "v1/registers/sold";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DeletionTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan DeletionInterval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "late-retry";

    /// <inheritdoc/>
    public string Claim => $"An increment that is retried on any node after {Others} other writes returns its original result and changes "
        + "nothing. A retried group deletion does not delete a newer group with the same name.";

    /// <inheritdoc/>
    public string Explanation =>
        "The result of a write is kept under its idempotency key, also after the register's own short history has dropped it. A "
        + "retry gets that result instead of running again.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []) with { Cloud = CloudSpec.Of(freePort: true) };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var first = await IncrementAsync(cluster.Nodes[0], "order 1", cancellation);
        cluster.Say("sold", $"order 1 returned {first}");
        await Parallel.ForAsync(0, Others, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation }, async (number, stop) =>
            await IncrementAsync(cluster.Nodes[number % cluster.Nodes.Count], $"another {number}", stop));
        foreach (var node in cluster.Nodes)
        {
            var again = await IncrementAsync(node, "order 1", cancellation);
            cluster.Say("sent again", $"{node.Name} answers {again}");
            if (again != first)
                return Finding.Violated(
                    $"order 1 returned {first}, but its retry on {node.Name} returned {again} after {Others} other orders");
        }

        if (await RetryOpenCallAsync(cluster, cancellation) is { } violation)
            return Finding.Violated(violation);

        if (!await OutlivesItsGroupAsync(cluster, cancellation))
            return Finding.Violated("an acknowledged scaling request is no longer listed after its group was deleted");

        var sold = await NodeHttp.GetAsync<long>(new Uri(cluster.Nodes[0].Spec.Http, Register), Patience, cancellation);
        (string, long)[] counts = [("others", Others), ("sent again", cluster.Nodes.Count), ("sold", sold)];
        return sold != Others + 1 ? Finding.Violated($"the counter is {sold} after {Others + 1} orders", counts)
            : await IsSuccessorLeftAsync(cluster, cancellation) ? Finding.Held(counts)
            : Finding.Violated("the deletion of the group 'web' was sent again, and deleted the new group of that name", counts);
    }

    /// <summary>Retries a call with an acknowledged key after the client's next call, which reports it as still open.</summary>
    private static async Task<string?> RetryOpenCallAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        const string Returned = "v1/registers/returned";

        // A new cluster is in epoch 0, and its key clock starts at the Unix time.
        var number = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() * 1000;
        var first = await IncrementAsync(cluster.Nodes[0], Returned, KeyOf(number), cancellation);
        await IncrementAsync(cluster.Nodes[0], Returned, KeyOf(number + 1), cancellation);
        var again = await IncrementAsync(cluster.Nodes[^1], Returned, KeyOf(number), cancellation);
        return again == first ? null : $"a call that was still open returned {first}, but its retry returned {again}";

        string KeyOf(long call) => string.Create(CultureInfo.InvariantCulture, $"actordist-auto.0.ack.1.{call}.{number}");
    }

    private static async Task<bool> OutlivesItsGroupAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var groups = new GroupClient(cluster.Nodes[0].Spec.Http, "acme");
        var group = await groups.CreateAsync("api", most: 1, [], "only api", cancellation);
        var request = new ScalingRequest("before-deletion", "acme/api", 1);
        var reply = await cluster.Nodes[0].Client.SubmitAsync(request, Patience, cancellation);
        if (reply.Effect != request)
            throw new ClusterException($"the scaling request was not executed, so its deletion would test nothing: {reply.Error}");

        await groups.DeleteAsync(group.Id, cancellation);
        if (!await Polling.UntilAsync(IsGoneAsync, DeletionTimeout, DeletionInterval, cancellation))
            throw new ClusterException($"the group 'api' still exists {DeletionTimeout.TotalSeconds} s after its deletion");
        return (await cluster.Nodes[^1].Client.EffectsAsync(cancellation)).Contains(request);

        async Task<bool> IsGoneAsync(CancellationToken stop) => !(await groups.ListAsync(stop)).Contains(group.Id, StringComparer.Ordinal);
    }

    private static async Task<bool> IsSuccessorLeftAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var groups = new GroupClient(cluster.Nodes[0].Spec.Http, "acme");
        await groups.CreateAsync("web", most: 1, [], "first web", cancellation);
        if (await AskAsync(HttpMethod.Delete, cluster.Nodes[0], "web") == 404)
            throw new ClusterException("the first deletion did not find the group 'web', so its retry would test nothing");
        var successor = await groups.CreateAsync("web", most: 1, [], "second web", cancellation);
        cluster.Say(
            "sent again", $"the deletion of the first 'web' returned {await AskAsync(HttpMethod.Delete, cluster.Nodes[^1], "web")}");
        return await AskAsync(HttpMethod.Get, cluster.Nodes[0], successor.Id) != 404;

        async Task<int> AskAsync(HttpMethod method, NodeProcess node, string group)
        {
            var at = new Uri(node.Spec.Http, $"v1.0/acme/groups/{group}");
            return (await NodeHttp.SendAsync(method, at, body: null, Patience, cancellation, ("Idempotency-Key", "away with web"))).Demand(at, 404).Status;
        }
    }

    private static Task<long> IncrementAsync(NodeProcess node, string name, CancellationToken cancellation) =>
        IncrementAsync(node, Register, name, cancellation);

    private static async Task<long> IncrementAsync(NodeProcess node, string register, string name, CancellationToken cancellation)
    {
        var at = new Uri(node.Spec.Http, register + "/increment");
        return (await NodeHttp.SendAsync(HttpMethod.Post, at, body: null, Patience, cancellation, ("Idempotency-Key", name))).Read<Incremented>(at).Value;
    }

    private sealed record Incremented(long Value);
}
