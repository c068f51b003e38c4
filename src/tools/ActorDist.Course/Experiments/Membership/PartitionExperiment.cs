using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Partitions the last two nodes from the rest until one side loses its membership.</summary>
/// <param name="first">How many nodes are on the first side.</param>
/// <param name="oneWay">Drops only the messages sent by the last two nodes.</param>
internal sealed class PartitionExperiment(int first, bool oneWay = false) : SplitExperiment
{
    private const int Last = 2;

    /// <inheritdoc/>
    public override string Name => oneWay ? "cut-one-way" : $"cut-{first}-{Last}";

    /// <inheritdoc/>
    public override string Claim => (first == Last
            ? "In a 2 / 2 partition, the side with the lowest address survives, but acknowledges nothing without a majority of the replicas"
            : $"In a{(oneWay ? " one-way" : "")} {first} / {Last} partition, the majority survives")
        + ". The other side stops its shards before it is removed, so there is no split brain.";

    /// <inheritdoc/>
    public override string Explanation =>
        "Both sides apply the same rule to the same member list, so only one side continues. It waits until the other side has had "
        + "time to stop its shards. Requests still need a majority of the replicas.";

    /// <inheritdoc/>
    public override ClusterSpec Cluster => ClusterSpec.Of(first + Last, "demo", freePorts: true, ["actordist.faults.enabled=on"]);

    /// <inheritdoc/>
    protected override IReadOnlyList<NodeProcess> Survivors(IReadOnlyList<NodeProcess> nodes)
    {
        NodeProcess[] left = [.. nodes.Take(first)];
        NodeProcess[] right = [.. nodes.Skip(first)];
        return left.Length > right.Length || left.Min(node => node.Spec.Port) < right.Min(node => node.Spec.Port) ? left : right;
    }

    /// <inheritdoc/>
    protected override string NotServed =>
        first > Last
            ? base.NotServed
            : "a side with only half of the replicas acknowledged a request, or did not report that it has no majority";

    /// <inheritdoc/>
    protected override async Task<bool> ServesAsync(
        IReadOnlyList<string> requestIds, IReadOnlyList<NodeProcess> survivors, CancellationToken cancellation) => first > Last
        ? await base.ServesAsync(requestIds, survivors, cancellation)
        : (await survivors[0].Client.SubmitAsync(Workload.Of(seed: 2, requests: 1)[0], ExperimentCluster.Patience, cancellation)).Outcome
            is SubmitOutcome.Failed or SubmitOutcome.Unknown;

    /// <inheritdoc/>
    protected override async Task<string?> SplitAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        string[] left = [.. cluster.Nodes.Take(first).Select(node => node.Name)];
        string[] right = [.. cluster.Nodes.Skip(first).Select(node => node.Name)];
        if (!oneWay)
        {
            await cluster.BreakAsync(
                new LinkFault.Partition(left, right), $"partition {Names.Of(left)} / {Names.Of(right)}", cancellation);
            return null;
        }

        foreach (var (from, to) in right.SelectMany(from => left.Select(to => (from, to))))
            await cluster.BreakAsync(new LinkFault.OneWay(from, to), $"messages from {from} to {to} are dropped", cancellation);
        return null;
    }
}
