using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Scaling;

/// <summary>
/// The talk's example: a client asks to remove two servers, misses the reply and asks again. Copies with one request ID reach one sharded
/// entity, and its successor after a crash. Copies with new IDs are new requests.
/// </summary>
internal sealed class RemoveTwo : IClusterExperiment
{
    /// <summary>Large enough that every duplicate execution would delete servers and show in the ledger.</summary>
    private const int Grown = 32;
    private const int Removed = -2;
    private const string With = "talk/one-id";
    private const string Without = "talk/new-ids";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <inheritdoc/>
    public string Name => "remove-two";

    /// <inheritdoc/>
    public string Claim =>
        "\"Remove two servers\" removes two if it has a request ID, even if it is retried on every node and the ID's owner dies. "
        + "With a new ID, each retry removes two more.";

    /// <inheritdoc/>
    public string Explanation =>
        "The request ID is recorded by consensus, so any owner recognizes a retry and returns the first result. A retry with a new "
        + "ID looks like a new request.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(5, "lab", freePorts: true, []) with { Cloud = CloudSpec.Of(freePort: true, "100ms") };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var auditor = new Auditor();
        var flow = new RequestFlow([.. cluster.Nodes.Select(node => node.Client)], Stopwatch.StartNew()) { Auditor = auditor };
        cluster.Run.Phase("grow");
        await flow.SendAsync(new ScalingRequest("grow-1", With, Grown), cancellation);
        await flow.SendAsync(new ScalingRequest("grow-2", Without, Grown), cancellation);
        cluster.Say("grown", (await auditor.FinishAsync(cluster.Nodes, cluster.Cloud, cancellation)).Totals);

        cluster.Run.Phase("remove two");
        var request = new ScalingRequest($"two-{cluster.Seed}", With, Removed);
        var (first, copies) = (flow.SendAsync(request, cancellation), 1);
        var owners = await AskAllAsync(cluster.Nodes);
        await first;
        var victim = cluster.Node(owners[0]);
        await cluster.KillAsync(victim.Name, cancellation);
        flow.Avoid(victim.Client);
        var living = cluster.Nodes.Where(node => node != victim).ToList();
        await AskAllAsync(living);
        foreach (var node in living)
            await flow.SendAsync(new ScalingRequest($"two-{node.Name}", Without, Removed), cancellation);
        cluster.Say("asked", $"{living.Count} times with a new ID each time");

        cluster.Run.Phase("judging");
        var audit = await auditor.FinishAsync(living, cluster.Cloud, cancellation);
        var (kept, feared) = (await DeletedAsync(With), await DeletedAsync(Without));
        cluster.Say("ledger", $"{kept} servers were deleted with one request ID, {feared} with new IDs");
        (string, long)[] counts =
        [
            ("times that \"remove two\" was asked under one name", copies), ("servers deleted for it", kept),
            ("times that it was asked without a name", living.Count), ("servers deleted for that", feared),
        ];
        var finding = kept != -Removed ? Finding.Violated($"expected 2 deletions, but the cloud's ledger shows {kept}", counts)
            : feared <= kept ? Finding.Unknown("the requests with new IDs deleted no extra servers: nothing was tested", counts)
            : Finding.Held(counts) with { Summary = $"The retries deleted {kept} servers with one request ID and {feared} with new IDs." };
        return finding.Given(audit);

        async Task<string[]> AskAllAsync(IReadOnlyList<NodeProcess> nodes)
        {
            SubmitReply[] replies = [];
            await ExperimentCluster.UntilAsync(
                async token =>
                {
                    copies += nodes.Count;
                    replies = await Task.WhenAll(nodes.Select(node => node.Client.SubmitAsync(request, Patience, token)));
                    return Array.TrueForAll(replies, reply => reply is { Outcome: SubmitOutcome.Executed, BypassedOwner: false });
                },
                "every running node acknowledges the request",
                cancellation);
            string[] answering = [.. replies.Select(reply => reply.Owner!).Distinct(StringComparer.Ordinal)];
            cluster.Say("asked", $"{Names.Of(nodes.Select(node => node.Name))} with the ID {request.RequestId}; its owner {Names.Of(answering)} answered");
            return answering;
        }

        async Task<int> DeletedAsync(string group) => await living[0].Client.GroupAsync(group, cancellation) is { } seen
            ? (await cluster.Cloud.Client.LedgerAsync(seen.Key, cancellation)).Count(entry => entry.Action is "deleted")
            : 0;
    }
}
