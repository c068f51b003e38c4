using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Repeatedly partitions the cluster 3 / 2, each time long enough to trigger the failure detectors.</summary>
internal sealed class Flapping : SplitExperiment
{
    private const int Times = 4;
    private static readonly TimeSpan Held = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Whole = TimeSpan.FromSeconds(2);

    /// <inheritdoc/>
    public override string Name => "cut-flapping";

    /// <inheritdoc/>
    public override string Claim =>
        "Under a flapping 3 / 2 partition, the majority survives without a split brain, and all nodes are its members in the end.";

    /// <inheritdoc/>
    public override string Explanation =>
        "The split brain resolver stops a side only if one break outlasts its timeout, and it always keeps the larger side.";

    /// <inheritdoc/>
    protected override bool Heals => true;

    /// <inheritdoc/>
    protected override IReadOnlyList<NodeProcess> Survivors(IReadOnlyList<NodeProcess> nodes) => [.. nodes.Take(3)];

    /// <inheritdoc/>
    protected override IReadOnlyList<NodeProcess> Losers(IReadOnlyList<NodeProcess> nodes) => [];

    /// <inheritdoc/>
    protected override async Task<string?> SplitAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        string[] left = [.. cluster.Nodes.Take(3).Select(node => node.Name)];
        string[] right = [.. cluster.Nodes.Skip(3).Select(node => node.Name)];
        for (var i = 1; i <= Times; i++)
        {
            var label = $"{i} of {Times}, for {Held.TotalSeconds:0} s: {Names.Of(left)} and {Names.Of(right)}";
            await cluster.BreakAsync(new LinkFault.Partition(left, right), label, cancellation);
            await Task.Delay(Held, cancellation);
            await cluster.HealAsync(cancellation);
            await Task.Delay(Whole, cancellation);
        }

        return null;
    }
}
