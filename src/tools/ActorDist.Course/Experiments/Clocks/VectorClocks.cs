using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Clocks;

/// <summary>
/// Checks the store's vector clocks and the nodes' wall clocks against the known happens-before order, with and without clock skew.
/// </summary>
internal sealed class VectorClocks : IClusterExperiment
{
    private const int SiblingObjects = 10;
    private const int Objects = 4;
    private const int WritesEach = 16;
    private const string Wrong = "n2";
    private const string Skew = "-5s";

    /// <inheritdoc/>
    public string Name => "vector-clocks";

    /// <inheritdoc/>
    public string Claim =>
        "Vector clocks order exactly the causally related writes. Skewed wall clocks reverse some of them, and also order concurrent "
        + "writes.";

    /// <inheritdoc/>
    public string Explanation =>
        "A vector clock records which writes its writer had seen, so it orders two writes only if one knew of the other. A wall "
        + "clock orders any two writes, by times that differ between nodes.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("siblings");
        var (kept, replaced) = await SiblingsAsync(cluster, cancellation);
        cluster.Say("siblings", $"{kept} of {SiblingObjects} objects kept all {cluster.Nodes.Count} concurrent writes as siblings. In "
            + $"{replaced}, a write with the merged context replaced them");

        var writers = new CausalWriters(cluster, new Random(cluster.Seed));
        var (right, skewed) = (new OrderTally(), new OrderTally());
        cluster.Run.Phase("right-clocks");
        for (var i = 0; i < Objects; i++)
            right.Add(await writers.WriteAsync($"right-{i}", WritesEach, cancellation));
        cluster.Run.Phase("skewed-clock");
        await cluster.SkewAsync(Wrong, Skew, cancellation);
        for (var i = 0; i < Objects; i++)
            skewed.Add(await writers.WriteAsync($"skewed-{i}", WritesEach, cancellation));
        if (skewed.WrongByWall > 0)
            cluster.Run.Observed(
                ExperimentCluster.ClockOf(Wrong), $"{skewed.WrongByWall} writes have an older timestamp than a write that they depend on");
        cluster.Run.Measured(new RunTable(
            "How each clock orders pairs of writes to one "
            + "object", OrderTally.Columns, [.. right.Rows("accurate clocks"), .. skewed.Rows($"{Wrong} skewed by {Skew}")]));

        (string, long)[] counts =
        [
            ("objects with siblings", SiblingObjects), ("that show all siblings", kept), ("that show only the write that saw all", replaced),
            ("values shown beside one that saw them", writers.NotReplaced),
            ("pairs of which one saw the other", right.Related + skewed.Related), ("concurrent pairs", right.Concurrent + skewed.Concurrent),
            ("ordered wrongly by vector clocks", right.WrongByVector + skewed.WrongByVector),
            ("concurrent pairs ordered by vector clocks", right.OrderedByVector + skewed.OrderedByVector),
            ("ordered wrongly by right wall clocks", right.WrongByWall), ("ordered wrongly by skewed wall clocks", skewed.WrongByWall),
        ];
        var (wrong, ordered) = (right.WrongByVector + skewed.WrongByVector, right.OrderedByVector + skewed.OrderedByVector);
        return kept < SiblingObjects
            ? Finding.Violated($"{SiblingObjects - kept} objects did not keep all concurrent writes as siblings", counts)
            : replaced < SiblingObjects ? Finding.Violated(
                $"in {SiblingObjects - replaced} objects, a write with the merged context was not the only value left", counts)
            : writers.NotReplaced > 0
                ? Finding.Violated($"{writers.NotReplaced} values remained as siblings of a write that should have replaced them", counts)
            : wrong > 0 ? Finding.Violated($"vector clocks misordered {wrong} causally related pairs", counts)
            : ordered > 0 ? Finding.Violated($"vector clocks ordered {ordered} concurrent pairs", counts)
            : right.Concurrent + skewed.Concurrent == 0 ? Finding.Unknown("no two writes were concurrent", counts)
            : skewed.WrongByWall == 0 ? Finding.Unknown(
                "the skewed clock ordered every pair correctly, because no write depended on one from a node with a later clock", counts)
            : Finding.Held(counts);
    }

    /// <summary>
    /// Writes concurrently on all nodes, then with the merged context. Counts the objects that kept, and then replaced, all siblings.
    /// </summary>
    private static async Task<(int Kept, int Replaced)> SiblingsAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (kept, replaced) = (0, 0);
        for (var i = 0; i < SiblingObjects; i++)
        {
            var key = string.Create(CultureInfo.InvariantCulture, $"sets/siblings-{i}");
            await WrittenAsync(cluster, "n1", key, "first", context: null, cancellation);
            var first = await SeenAsync(cluster, key, cancellation);
            await Task.WhenAll(cluster.Nodes.Select(node => WrittenAsync(cluster, node.Name, key, node.Name, first.Context, cancellation)));
            var all = await SeenAsync(cluster, key, cancellation);
            kept += all.Values.ToHashSet(StringComparer.Ordinal).SetEquals(cluster.Nodes.Select(node => node.Name)) && all.Values.Count == cluster.Nodes.Count ? 1 : 0;
            await WrittenAsync(cluster, "n3", key, "last", all.Context, cancellation);
            replaced += (await SeenAsync(cluster, key, cancellation)).Values is ["last"] ? 1 : 0;
        }

        return (kept, replaced);
    }

    private static async Task WrittenAsync(
        ExperimentCluster cluster, string node, string key, string value, string? context, CancellationToken cancellation)
    {
        var write = await cluster.Client(node).QuorumPutAsync(key, value, new() { W = 3, Sloppy = false }, context, cancellation);
        if (!write.IsDone)
            throw new ClusterException($"a put did not succeed: {write.Error}");
    }

    private static async Task<QuorumRead> SeenAsync(ExperimentCluster cluster, string key, CancellationToken cancellation)
    {
        var read = await cluster.Client("n2").QuorumGetAsync(key, new() { R = 3, Sloppy = false }, cancellation);
        return read.IsAnswered ? read : throw new ClusterException($"a get was not answered: {read.Error}");
    }
}
