using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// In a partition, the side with one of three primaries rejects strict w=2 writes but accepts sloppy ones through a fallback. After hinted
/// handoff, every replica must have both sides' writes and no overwritten value.
/// </summary>
internal sealed class QuorumMajority : IClusterExperiment
{
    private const int Keys = 20;

    /// <summary>The number of keys with no primary in the minority. Minority writes to them survive only as hints.</summary>
    private const int HintedKeys = 5;

    private static readonly QuorumSettings Strict = new() { W = 2, Sloppy = false, Timeout = TimeSpan.FromSeconds(3) };
    private static readonly QuorumSettings Sloppy = new() { W = 2, Sloppy = true, Timeout = TimeSpan.FromSeconds(3) };
    private static readonly string[] Majority = ["n1", "n2", "n3"];
    private static readonly string[] Minority = ["n4", "n5"];
    private static readonly string[] WritesOfBoth = ["majority", "minority"];
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "quorum-majority";

    /// <inheritdoc/>
    public string Claim => "In a partition, the minority rejects strict w=2 writes and accepts sloppy ones. After the heal, every replica "
        + "has the writes of both sides.";

    /// <inheritdoc/>
    public string Explanation =>
        "A strict quorum counts only the key's primaries, and the minority has too few. A sloppy quorum also counts fallback nodes, "
        + "which hand their writes to the primaries after the heal.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(5, "actordist.quorum.exchange-every=2s");

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var keys = await KeysAsync(cluster, cancellation);
        foreach (var key in keys)
        {
            if (!(await cluster.Client("n1").QuorumPutAsync(key, "before", new() { W = 3 }, context: null, cancellation)).IsDone)
                throw new ClusterException("the initial values could not be written");
        }

        await cluster.BreakAsync(
            new LinkFault.Partition(Majority, Minority), $"partition {Names.Of(Majority)} / {Names.Of(Minority)}", cancellation);
        await cluster.UntilReachesAsync("n1", ["n2", "n3"], cancellation);
        await cluster.UntilReachesAsync("n4", ["n5"], cancellation);

        var (left, refused, accepted, right) = (0, 0, 0, 0);
        string? refusal = null;
        foreach (var key in keys)
        {
            left += (await ReplaceAsync(cluster.Client("n1"), key, "majority", Strict, cancellation)).IsDone ? 1 : 0;
            var strict = await ReplaceAsync(cluster.Client("n4"), key, "refused", Strict, cancellation);
            accepted += strict.IsDone ? 1 : 0;
            refused += strict.IsRefused ? 1 : 0;
            refusal ??= strict.Error;
            right += (await ReplaceAsync(cluster.Client("n4"), key, "minority", Sloppy, cancellation)).IsDone ? 1 : 0;
        }

        cluster.Say("majority", $"{left} of {Keys} writes with w=2 were acknowledged at n1");
        cluster.Say("minority", $"{refused} of {Keys} writes with w=2 were refused at n4: {refusal}");
        cluster.Say("minority", $"{right} of {Keys} sloppy writes with w=2 were acknowledged at n4, using a fallback replica");
        await cluster.HealAsync(cancellation);

        var (lost, wrong) = await LostAsync(cluster, keys, cancellation);
        var torn = await cluster.UntilWholeAsync("n1", keys, cancellation);

        cluster.Say(
            "whole",
            $"{Keys - torn} of {Keys} objects converged on their three primaries, and {Keys - lost} show both sides' writes as siblings");
        (string, long)[] counts =
        [
            ("acknowledged by the majority", left), ("refused by the minority", refused), ("strict and acknowledged by the minority", accepted),
            ("taken sloppily", right), ("not whole", torn), ("lost", lost), ("replaced or refused and still there", wrong),
        ];
        return accepted > 0
            ? Finding.Violated($"{accepted} strict writes with w=2 were acknowledged on a side with only one primary", counts)
            : torn > 0 ? Finding.Violated($"the replicas of {torn} objects differ {ExperimentCluster.Patience.TotalSeconds:0} s after the heal", counts)
            : left < Keys || right < Keys || refused < Keys ? Finding.Unknown("not every write was acknowledged or refused as it should be", counts)
            : lost > 0 ? Finding.Violated($"{lost} objects lack an acknowledged write after the heal", counts)
            : wrong > 0 ? Finding.Violated($"{wrong} objects contain a value that was overwritten or rejected", counts)
            : Finding.Held(counts);
    }

    /// <summary>Keys with one of their three primaries in the minority, and some with none.</summary>
    private static async Task<IReadOnlyList<string>> KeysAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (shared, hinted) = (new List<string>(), new List<string>());
        for (var i = 0; shared.Count + hinted.Count < Keys; i++)
        {
            var placement = await cluster.Client("n1").PlacementAsync($"majority/{i}", cancellation);
            var there = placement.Primaries.Count(node => Minority.Contains(node, StringComparer.Ordinal));
            if (there == 1 && shared.Count < Keys - HintedKeys)
                shared.Add($"majority/{i}");
            else if (there == 0 && hinted.Count < HintedKeys)
                hinted.Add($"majority/{i}");
        }

        return [.. shared, .. hinted];
    }

    /// <summary>Waits for every object to show both sides' writes. Counts the objects that lack one, and those with other values.</summary>
    private static async Task<(int Lost, int Wrong)> LostAsync(
        ExperimentCluster cluster, IReadOnlyList<string> keys, CancellationToken cancellation)
    {
        var (lost, wrong) = (0, 0);
        await Polling.UntilAsync(
            async token =>
            {
                (lost, wrong) = (0, 0);
                foreach (var key in keys)
                {
                    var read = await cluster.Client("n2").QuorumGetAsync(key, new() { R = 3, Sloppy = false }, token);
                    lost += WritesOfBoth.Except(read.Values, StringComparer.Ordinal).Any() ? 1 : 0;
                    wrong += read.Values.Except(WritesOfBoth, StringComparer.Ordinal).Any() ? 1 : 0;
                }

                return lost + wrong == 0;
            },
            ExperimentCluster.Patience,
            Interval,
            cancellation);
        return (lost, wrong);
    }

    /// <summary>Reads the key with r=1 and overwrites the result.</summary>
    private static async Task<QuorumWrite> ReplaceAsync(
        NodeClient node, string key, string value, QuorumSettings settings, CancellationToken cancellation)
    {
        var seen = await node.QuorumGetAsync(key, new() { R = 1, NotFoundOk = false, Timeout = TimeSpan.FromSeconds(3) }, cancellation);
        return await node.QuorumPutAsync(key, value, settings, seen.Context, cancellation);
    }
}
